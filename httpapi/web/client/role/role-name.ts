export { roleName } from "../state/member-role";
