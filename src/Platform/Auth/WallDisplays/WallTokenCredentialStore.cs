using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Auth;

/// <summary>The wall links of an account.</summary>
internal sealed class WallTokenCredentialStore() : CredentialStore(CredentialKinds.WallLinks, "wall link")
{
    protected override bool Exists(SqliteConnection connection) =>
        connection.ExecuteScalar<bool>("SELECT count(*) FROM pragma_table_info('wall_tokens') WHERE name = 'owner'");

    protected override IEnumerable<string> ListNames(SqliteConnection connection, string user) =>
        WallTokenStore.ListOwnedNames(connection, user);

    protected override void Revoke(SqliteConnection connection, string user) =>
        WallTokenStore.DeleteOwned(connection, user);
}
