using Dapper;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Messaging;

/// <summary>The chat link of an account.</summary>
internal sealed class MessengerCredentialStore() : CredentialStore(CredentialKinds.ChatLink, "Telegram link")
{
    protected override bool Exists(SqliteConnection connection) => connection.HasTable("messenger_links");

    protected override IEnumerable<string> ListNames(SqliteConnection connection, string user) =>
        connection
            .Query<string>(
                "SELECT chat_id FROM messenger_links WHERE user_name = @user AND linked_at <> 0",
                new { user }
            )
            .ToList();

    protected override void Revoke(SqliteConnection connection, string user) =>
        MessengerLinkStore.End(connection, user);
}
