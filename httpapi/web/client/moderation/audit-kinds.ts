type Labels = Record<string, Record<string, string>>;
type KindIn<L> = { [Feature in keyof L & string]: `${Feature}.${keyof L[Feature] & string}` }[keyof L & string];

/** Turns nested labels into labels by kind, such as "role.create". A catalog's keys can't contain dots. */
export const labelsByKind = <L extends Labels>(labels: L) =>
  Object.fromEntries(
    Object.entries(labels).flatMap(([feature, actions]) =>
      Object.entries(actions).map(([action, label]) => [`${feature}.${action}`, label]),
    ),
  ) as Record<KindIn<L>, string>;
