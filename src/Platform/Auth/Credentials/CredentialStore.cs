using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Auth;

/// <summary>The kinds of access that an account can create, and that outlive its sessions.</summary>
[Flags]
public enum CredentialKinds
{
    None = 0,
    ApiKeys = 1,
    ConnectedApps = 2,
    WallLinks = 4,
    ChatLink = 8,
    All = ApiKeys | ConnectedApps | WallLinks | ChatLink,
}

/// <summary>An API key, connected app, wall link or chat link of an account.</summary>
internal sealed record Credential(CredentialKinds Kind, string Noun, string Name)
{
    private const int MaxNames = 5;

    /// <summary>Returns "2 API keys (ci, grafana), 1 wall link (Kitchen)".</summary>
    public static string Describe(IEnumerable<Credential> credentials) =>
        string.Join(
            ", ",
            from credential in credentials
            group credential.Name by credential.Noun into names
            select $"{Plural.Format(names.Count(), names.Key)} ({NameList.Format([.. names], MaxNames)})"
        );
}

/// <summary>
/// Lists and revokes one kind of an account's credentials. Subclasses are found by type and have no state, so that the
/// command line can use them without a server. Its database can be that of an earlier release.
/// </summary>
internal abstract class CredentialStore(CredentialKinds kind, string noun)
{
    private static readonly IReadOnlyList<CredentialStore> Stores =
    [
        .. ServerTypes.CreateAll<CredentialStore>().OrderBy(store => store.Kind),
    ];

    private CredentialKinds Kind => kind;

    public static List<Credential> ListAll(SqliteConnection connection, string user) =>
        [.. Stores.SelectMany(store => store.List(connection, user))];

    /// <summary>Returns the credentials that were revoked.</summary>
    public static List<Credential> RevokeAll(SqliteConnection connection, string user, CredentialKinds kinds)
    {
        List<Credential> revoked = [];
        foreach (var store in Stores.Where(store => kinds.HasFlag(store.Kind) && store.Exists(connection)))
        {
            revoked.AddRange(store.List(connection, user));
            store.Revoke(connection, user);
        }

        return revoked;
    }

    /// <summary>Whether the database has the table and the columns of this kind.</summary>
    protected abstract bool Exists(SqliteConnection connection);

    protected abstract IEnumerable<string> ListNames(SqliteConnection connection, string user);

    protected abstract void Revoke(SqliteConnection connection, string user);

    private IEnumerable<Credential> List(SqliteConnection connection, string user) =>
        ListNames(connection, user).Select(name => new Credential(kind, noun, name));
}
