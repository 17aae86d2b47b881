using Dapper;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Auth;

/// <summary>The API keys of an account.</summary>
internal sealed class ApiKeyCredentialStore() : CredentialStore(CredentialKinds.ApiKeys, "API key")
{
    protected override bool Exists(SqliteConnection connection) => connection.HasTable("api_keys");

    protected override IEnumerable<string> ListNames(SqliteConnection connection, string user) =>
        connection.Query<string>("SELECT name FROM api_keys WHERE owner = @user", new { user }).ToList();

    protected override void Revoke(SqliteConnection connection, string user) =>
        ApiKeyStore.DeleteOwned(connection, user);
}
