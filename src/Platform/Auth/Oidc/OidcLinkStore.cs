using System.Data.Common;
using System.Text.Json;
using Dapper;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores which account belongs to which user of the provider. Every method throws <see cref="DbException"/> while the
/// database is unavailable.
/// </summary>
internal sealed class OidcLinkStore(AppDb db, AccountDataCleaner cleaner)
{
    public Task<List<OidcLink>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            connection => connection.Query<OidcLinkRow>("SELECT * FROM oidc_links").Select(ToLink).ToList(),
            cancellationToken
        );

    /// <summary>Saves the user's groups and returns the linked account's name, or null if there is none.</summary>
    public Task<string?> UpdateGroupsAsync(OidcIdentity identity, CancellationToken cancellationToken) =>
        db.WriteAsync(
            connection =>
            {
                var row = connection.QueryFirstOrDefault<OidcLinkRow>(
                    "SELECT * FROM oidc_links WHERE issuer = @Issuer AND subject = @Subject",
                    new { identity.Issuer, identity.Subject }
                );
                var groups = SerializeGroups(identity);
                // Unchanged groups need no write, so a full disk does not prevent the sign-in.
                if (row is not null && row.Groups != groups)
                {
                    connection.Execute(
                        """UPDATE oidc_links SET "groups" = @groups WHERE user_name = @UserName""",
                        new { groups, row.UserName }
                    );
                }

                return row?.UserName;
            },
            cancellationToken
        );

    /// <summary>
    /// Creates a linked account without a password under the first free name, and returns the name. Returns null if all
    /// names are taken.
    /// </summary>
    public Task<string?> AddAccountAsync(
        OidcIdentity identity,
        OidcGroupMapping mapping,
        IEnumerable<string> names,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        db.WriteAsync(
            connection =>
            {
                if (names.FirstOrDefault(candidate => !AccountStore.Exists(connection, candidate)) is not { } name)
                {
                    return null;
                }

                cleaner.DeleteRows(connection, name);
                AccountStore.Insert(
                    connection,
                    new()
                    {
                        Name = name,
                        Role = mapping.ParseRole(),
                        Scope = mapping.Scope,
                        PasswordHash = "",
                        CreatedAt = now,
                        PasswordChangedAt = now,
                    }
                );
                connection.Execute(
                    """
                    INSERT INTO oidc_links (user_name, issuer, subject, "groups")
                    VALUES (@UserName, @Issuer, @Subject, @Groups)
                    """,
                    new OidcLinkRow(name, identity.Issuer, identity.Subject, SerializeGroups(identity))
                );
                return (string?)name;
            },
            cancellationToken
        );

    private static string SerializeGroups(OidcIdentity identity) =>
        JsonSerializer.Serialize(identity.Groups, OidcJson.Default.IReadOnlyListString);

    private static OidcLink ToLink(OidcLinkRow row) =>
        new(row.UserName, row.Issuer, JsonSerializer.Deserialize(row.Groups, OidcJson.Default.IReadOnlyListString)!);
}

/// <summary>A linked account with its groups at the last sign-in.</summary>
internal sealed record OidcLink(string UserName, string Issuer, IReadOnlyList<string> Groups);

/// <summary>A row of <c>oidc_links</c>. The groups are a JSON array.</summary>
internal sealed record OidcLinkRow(string UserName, string Issuer, string Subject, string Groups);
