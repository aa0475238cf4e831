import { Component, type FunctionComponent, h } from "preact";

/**
 * A component that renders again only if one of its props has changed. preact/compat has the same function, but importing
 * it adds an imitation of React to the first load and to every element that is rendered.
 */
export function memo<P extends object>(Content: FunctionComponent<P>) {
  return class extends Component<P> {
    override shouldComponentUpdate(next: P) {
      const current: P = this.props;
      return (Object.keys({ ...current, ...next }) as (keyof P)[]).some((name) => current[name] !== next[name]);
    }
    override render() {
      return h(Content, this.props as P);
    }
  };
}
