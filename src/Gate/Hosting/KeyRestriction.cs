using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Gate.Hosting;

/// <summary>Lowers the stored permissions of API keys and connected apps with those of their owner.</summary>
internal sealed class KeyRestriction : IDelegatedAccess
{
    public IReadOnlyList<string> RestrictRows(AppDbContext context, AccessChange change)
    {
        var user = change.User;
        var keys = context.Set<ApiKeyEntity>().Where(e => e.Owner == user);
        var apps = context.Set<OAuthGrantEntity>().Where(e => e.Owner == user);
        List<string> effects = [];
        if (change.Role is AccountRole.Device)
        {
            effects.AddRange(keys.ToList().Select(key => $"revoked the API key {key.Name}"));
            effects.AddRange(apps.ToList().Select(app => $"revoked the app {app.Name}"));
            keys.ExecuteDelete();
            apps.ExecuteDelete();
            return effects;
        }

        foreach (var key in keys.ToList())
        {
            if (Restrict(key.Rights, change) is { } rights)
            {
                keys.Where(e => e.Id == key.Id).ExecuteUpdate(s => s.SetProperty(e => e.Rights, rights));
                effects.Add($"restricted the API key {key.Name}");
            }
        }

        foreach (var app in apps.ToList())
        {
            if (Restrict(app.Rights, change) is { } rights)
            {
                apps.Where(e => e.Id == app.Id).ExecuteUpdate(s => s.SetProperty(e => e.Rights, rights));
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
