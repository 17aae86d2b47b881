using Jarvis.Platform.Auth;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Gate.Hosting;

/// <summary>Lowers the stored permissions of API keys and connected apps with those of their owner.</summary>
internal sealed class KeyRestriction : IDelegatedAccess
{
    public IReadOnlyList<string> RestrictRows(SqliteConnection connection, AccessChange change)
    {
        var user = change.User;
        var keys = ApiKeyStore.ListOwned(connection, user);
        var apps = OAuthGrantStore.ListOwned(connection, user);
        List<string> effects = [];
        if (change.Role is AccountRole.Device)
        {
            effects.AddRange(keys.Select(key => $"revoked the API key {key.Name}"));
            effects.AddRange(apps.Select(app => $"revoked the app {app.Name}"));
            ApiKeyStore.DeleteOwned(connection, user);
            OAuthGrantStore.DeleteOwned(connection, user);
            return effects;
        }

        foreach (var key in keys)
        {
            if (Restrict(key.Rights, change) is { } rights)
            {
                ApiKeyStore.SetRights(connection, key.Id, rights);
                effects.Add($"restricted the API key {key.Name}");
            }
        }

        foreach (var app in apps)
        {
            if (Restrict(app.Rights, change) is { } rights)
            {
                OAuthGrantStore.SetRights(connection, app.Id, rights);
                effects.Add($"restricted the app {app.Name}");
            }
        }

        return effects;
    }

    /// <summary>Returns null if the permissions stay the same.</summary>
    private static string? Restrict(string rights, AccessChange change)
    {
        var stored = ApiKeyCallerFactory.Deserialize(rights);
        var restricted = stored;
        if (change.Scope is { } scope && !scope.Contains(stored.Scope))
        {
            restricted = restricted with { Scope = AccessScope.Intersect(stored.Scope, scope) };
        }

        if (change.Role < stored.Role)
        {
            restricted = restricted with { Role = change.Role, Ceiling = Tier.Green, Grants = [] };
        }

        return restricted == stored ? null : ApiKeyCallerFactory.Serialize(restricted);
    }
}
