using Jarvis.Platform.Core;
using Jarvis.Safety;
using Jarvis.Server.Messaging;

namespace Jarvis.Server.Cli;

/// <summary>Revokes and restricts the restored keys, apps and links as in the replaced folder.</summary>
internal sealed class CredentialRevocations(RawDatabase restored, ReplacedData replaced, List<string> changes)
{
    private const int MaxNameLength = 100;

    public void Apply()
    {
        Revoke("api_keys", "API key", "rights");
        Revoke("wall_tokens", "wall link", "owner");
        // An app replaces its tokens with each refresh, and the earlier ones must not work again.
        Revoke(
            "oauth_grants",
            "connected app",
            "rights",
            "valid_until",
            "refresh_family_hash",
            "refresh_token_hash",
            "access_token_hash",
            "access_token_expires_at"
        );
        Revoke("oauth_clients", "OAuth client");
        EndChatLinks();
    }

    /// <summary>Deletes the rows that the replaced folder has lost, and takes the named columns of the others from it.</summary>
    private void Revoke(string table, string noun, params string[] currentColumns)
    {
        foreach (var row in restored.ReadTable(table))
        {
            var name = PlainText.Shown(row.GetText("name"), MaxNameLength);
            var current = replaced.Find(table, row, "id");
            if (current is null && replaced.HasSeen(row.GetNumber("created_at")))
            {
                restored.Run($"DELETE FROM {table} WHERE id = $0", row["id"]);
                changes.Add($"Revoked the {noun} {name}.");
            }
            else if (current is not null && replaced.IsNewer)
            {
                foreach (var column in currentColumns.Intersect(row.Columns).Intersect(current.Columns))
                {
                    restored.Run($"UPDATE {table} SET {column} = $1 WHERE id = $0", row["id"], current[column]);
                }

                if (!current.Matches(row, "rights"))
                {
                    changes.Add($"Kept the current permissions of the {noun} {name}.");
                }
            }
        }
    }

    private void EndChatLinks()
    {
        const string links = "messenger_links";
        var accounts = restored.ReadTable("accounts").ConvertAll(account => account.GetText("name"));
        foreach (var link in restored.ReadTable(links))
        {
            var user = link.GetText("user_name");
            var linkedAt = link.GetNumber("linked_at");
            var isEnded = replaced.Find(links, link, "user_name", "chat_id", "linked_at") is null;
            if (linkedAt != 0 && isEnded && replaced.HasSeen(linkedAt))
            {
                restored.Run(
                    "UPDATE messenger_links SET linked_at = 0, chat_name = '', conversation_id = NULL WHERE user_name = $0",
                    user
                );
                changes.Add($"Ended the Telegram link of {user}.");
            }

            if (!accounts.Contains(user))
            {
                restored.Run(
                    "UPDATE messenger_links SET user_name = $1 || chat_id, linked_at = 0 WHERE user_name = $0",
                    user,
                    MessengerLinkStore.DeletedPrefix
                );
            }
        }
    }
}
