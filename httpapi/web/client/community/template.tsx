import { Globe, Hash, Smile, Users } from "lucide";
import { Cards } from "../parts/cards";
import type { CreateCommunity } from "../sdk/types";
import { language, text } from "../text";

const templates = [
  { value: "FRIENDS", icon: Smile },
  { value: "CLUB", icon: Users },
  { value: "PUBLIC", icon: Globe },
  { value: "NONE", icon: Hash },
] as const;

export type Template = (typeof templates)[number]["value"];

export const newCommunity = (name: string, template: Template): CreateCommunity => ({
  name,
  template: template === "NONE" ? undefined : template,
  language,
  owned: true,
});

export const TemplateCards = (props: { value: Template; onChange: (template: Template) => void }) => (
  <Cards
    label={text.community.template}
    options={templates.map((option) => ({ ...option, ...text.community.templates[option.value] }))}
    {...props}
  />
);
