import { CheckCheck, Plus, Settings, Trash2 } from "lucide";
import { confirmCategoryDeletion, openCategorySettings } from "../channel/category-dialogs";
import { openNewChannel } from "../channel/channel-menu";
import { MuteItem } from "../channel/mark-items";
import { MoveItems } from "../channel/move-items";
import { CopyId } from "../parts/copy-id";
import { Menu, MenuItem } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import { toastFailure } from "../parts/toast";
import type { Category } from "../sdk/types";
import { channelsIn } from "../state/channel";
import { mayInCommunity } from "../state/permission";
import { hasUnread, markConversationRead } from "../state/unread";
import { text } from "../text";

/** The menu of a category in the sidebar. */
export function CategoryMenu({ category, ...menu }: MenuProps & { category: Category }) {
  const { communityId } = category;
  const channels = (channelsIn(communityId).value ?? []).filter(({ categoryId }) => categoryId === category.id);
  const mayChange = mayInCommunity("UPDATE_CHANNEL", communityId);
  const markRead = async () => {
    for (const { id } of channels) if (hasUnread(id)) await markConversationRead({ kind: "channel", id });
  };
  return (
    <Menu label={category.name} titled {...menu}>
      <MenuItem icon={CheckCheck} onClick={() => markRead().catch(toastFailure)}>
        {text.notice.markAsRead}
      </MenuItem>
      {channels.length > 0 && <MuteItem target={{ kind: "channel", ...category }} />}
      <CopyId kind="category" id={category.id} communityId={communityId} />
      <hr />
      {mayInCommunity("CREATE_CHANNEL", communityId) && (
        <MenuItem icon={Plus} onClick={() => openNewChannel(communityId, category.id)}>
          {text.channel.newChannel}
        </MenuItem>
      )}
      {(mayChange || mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", communityId)) && (
        <MenuItem icon={Settings} onClick={() => openCategorySettings(category)}>
          {text.channel.categorySettings}
        </MenuItem>
      )}
      {mayChange && (
        <>
          <MoveItems item={category} />
          <hr />
          <MenuItem icon={Trash2} danger onClick={() => confirmCategoryDeletion(category)}>
            {text.channel.deleteCategory}
          </MenuItem>
        </>
      )}
    </Menu>
  );
}
