using System.Data.Common;
using System.Text.Json;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Stores the provider and the account links. Every method throws <see cref="DbException"/> while the database is
/// unavailable.
/// </summary>
internal sealed class OidcStore(AppDb db, AccountDataCleaner cleaner)
{
    public Task<OidcProvider?> GetProviderAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context.Set<OidcProviderEntity>().SingleOrDefault() is { } row
                    ? new OidcProvider(
                        JsonSerializer.Deserialize(row.Settings, OidcJson.Default.OidcSettings)!,
                        row.ProtectedSecret,
                        row.Revision
                    )
                    : null,
            cancellationToken
        );

    /// <summary>Replaces the provider. Null removes it.</summary>
    public Task SetProviderAsync(OidcProvider? provider, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                context.Set<OidcProviderEntity>().ExecuteDelete();
                if (provider is not null)
                {
                    context.Insert(
                        new OidcProviderEntity
                        {
                            Revision = provider.Revision,
                            Settings = JsonSerializer.Serialize(provider.Settings, OidcJson.Default.OidcSettings),
                            ProtectedSecret = provider.ProtectedSecret,
                        }
                    );
                }
            },
            cancellationToken
        );

    public Task<List<OidcLink>> ListLinksAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(context => context.Set<OidcLinkEntity>().ToList().ConvertAll(ToLink), cancellationToken);

    /// <summary>Saves the user's groups and returns the linked account's name, or null if there is none.</summary>
    public Task<string?> UpdateGroupsAsync(OidcIdentity identity, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var row = context
                    .Set<OidcLinkEntity>()
                    .SingleOrDefault(e => e.Issuer == identity.Issuer && e.Subject == identity.Subject);
                var groups = SerializeGroups(identity);
                // Unchanged groups need no write, so a full disk does not prevent the sign-in.
                if (row is not null && row.Groups != groups)
                {
                    row.Groups = groups;
                    context.Save(row);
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
            context =>
            {
                if (names.FirstOrDefault(candidate => context.Find<AccountEntity>(candidate) is null) is not { } name)
                {
                    return null;
                }

                cleaner.DeleteRows(context, name);
                context.Insert(
                    new AccountEntity
                    {
                        Id = Guid.NewGuid(),
                        Name = name,
                        Role = mapping.ParseRole(),
                        Scope = mapping.Scope?.ToJson(),
                        PasswordHash = "",
                        CreatedAt = now,
                        PasswordChangedAt = now,
                    }
                );
                context.Insert(
                    new OidcLinkEntity
                    {
                        UserName = name,
                        Issuer = identity.Issuer,
                        Subject = identity.Subject,
                        Groups = SerializeGroups(identity),
                    }
                );
                return (string?)name;
            },
            cancellationToken
        );

    private static string SerializeGroups(OidcIdentity identity) =>
        JsonSerializer.Serialize(identity.Groups, OidcJson.Default.IReadOnlyListString);

    private static OidcLink ToLink(OidcLinkEntity row) =>
        new(row.UserName, row.Issuer, JsonSerializer.Deserialize(row.Groups, OidcJson.Default.IReadOnlyListString)!);
}

/// <summary>A linked account with its groups at the last sign-in.</summary>
internal sealed record OidcLink(string UserName, string Issuer, IReadOnlyList<string> Groups);
