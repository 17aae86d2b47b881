using Jarvis.Platform.Connections;
using Jarvis.Platform.Events;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>Creates linked accounts and keeps their role and scope in line with the group mappings.</summary>
internal sealed class OidcAccountService(
    ConnectionStore<OidcSettings> providers,
    OidcLinkStore links,
    UserService users,
    AccountDataCleaner cleaner,
    SessionService sessions,
    AdminPasswordFile adminFile,
    EventLog events,
    TimeProvider time
) : IDisposable
{
    private const string Actor = "oidc";

    // A sign-in with the previous mappings ends before the new ones are applied.
    private readonly SemaphoreSlim _lock = new(1, 1);

    public Task<ActiveSession> SignInAsync(
        Connection<OidcSettings> provider,
        OidcIdentity identity,
        SignInClient client
    ) =>
        RunLockedAsync(async () =>
        {
            RequireCurrent(provider);
            var settings = provider.Settings;
            var mapping = settings.FindMapping(identity.Groups);
            var name = await SynchronizeAsync(identity, mapping);
            if (mapping is null)
            {
                var user = name ?? OidcAccountNames.GetCandidates(identity.UserName).First();
                events.PostUserEvent(
                    "session.refused",
                    Severity.Warning,
                    name,
                    $"Refused the {settings.Name} user {user} from {client.Address}: no group is mapped to a role"
                );
                throw NoAccess();
            }

            name ??= await CreateAccountAsync(identity, mapping);
            var endsAt = time.GetUtcNow().AddHours(settings.SessionHours);
            var session = await sessions.StartSsoAsync(
                name,
                mapping.ParseRole(),
                endsAt,
                client,
                CancellationToken.None
            );
            if (identity.AuthenticatedAt is { } authenticatedAt)
            {
                session.MarkReauthenticated(authenticatedAt);
            }

            events.PostUserEvent(
                "session.started",
                Severity.Info,
                name,
                $"{name} signed in from {client.Address} with {settings.Name}"
            );
            return session;
        });

    /// <summary>Applies the user's current groups. Returns the linked account's name, or null if there is none.</summary>
    public Task<string?> RefreshAsync(Connection<OidcSettings> provider, OidcIdentity identity) =>
        RunLockedAsync(async () =>
        {
            RequireCurrent(provider);
            var mapping = provider.Settings.FindMapping(identity.Groups);
            var name = await SynchronizeAsync(identity, mapping);
            return mapping is null ? throw NoAccess() : name;
        });

    /// <summary>Applies the mappings of the saved provider, or null for a removed one, to all linked accounts.</summary>
    public async Task ApplyMappingsAsync(OidcSettings? settings)
    {
        await _lock.WaitAsync(CancellationToken.None);
        try
        {
            foreach (var link in await links.ListAsync(CancellationToken.None))
            {
                var mapping =
                    settings is { Enabled: true } && settings.Issuer == link.Issuer
                        ? settings.FindMapping(link.Groups)
                        : null;
                await TryApplyAsync(link.UserName, mapping);
            }
        }
        finally
        {
            _lock.Release();
        }
    }

    public void Dispose() => _lock.Dispose();

    private static OidcException NoAccess() =>
        OidcException.Refused(
            "OIDC_NO_ACCESS",
            "None of your groups has access to Jarvis. Ask an administrator to add you to a mapped group."
        );

    private void RequireCurrent(Connection<OidcSettings> provider)
    {
        if (providers.Find()?.Version != provider.Version)
        {
            throw OidcException.Refused("OIDC_STATE", "The single sign-on settings have changed. Try again.");
        }
    }

    private async Task<string?> SynchronizeAsync(OidcIdentity identity, OidcGroupMapping? mapping)
    {
        var name = await links.UpdateGroupsAsync(identity, CancellationToken.None);
        if (name is not null && !await TryApplyAsync(name, mapping))
        {
            throw OidcException.Refused(
                "OIDC_ACCOUNT",
                $"The account {name} cannot be updated: it was deleted, or is the only administrator with a password."
            );
        }

        return name;
    }

    // Without a mapping, the account keeps its data but can access nothing. This also applies to its API keys.
    private async Task<bool> TryApplyAsync(string name, OidcGroupMapping? mapping)
    {
        var result = await users.SetAccessAsync(
            name,
            mapping?.ParseRole() ?? AccountRole.Viewer,
            mapping is null ? AccessScope.Nothing : mapping.Scope,
            Actor,
            CancellationToken.None
        );
        if (mapping is null || result is not UserChangeResult.Success)
        {
            await sessions.EndWhereAsync(s => s.User == name && s.IsSso, "single sign-on no longer grants access");
        }

        return result is UserChangeResult.Success;
    }

    private async Task<string> CreateAccountAsync(OidcIdentity identity, OidcGroupMapping mapping)
    {
        // The password file would turn an account with its name into an administrator.
        var names = OidcAccountNames
            .GetCandidates(identity.UserName)
            .Where(candidate => candidate != adminFile.User && candidate != Actor);
        var name = await links.AddAccountAsync(identity, mapping, names, time.GetUtcNow(), CancellationToken.None)
            ?? throw OidcException.Refused(
                "OIDC_ACCOUNT",
                "No account name is free. Change your name at the provider."
            );
        await cleaner.CompleteAsync(name);
        events.PostUserEvent(
            "user.added",
            Severity.Warning,
            name,
            $"Single sign-on added the account {name} ({mapping.Role}) as a member of {mapping.Group}"
        );
        return name;
    }

    // Not cancellable: a client must not be able to keep its access by disconnecting at the right moment.
    private async Task<T> RunLockedAsync<T>(Func<Task<T>> work)
    {
        await _lock.WaitAsync(CancellationToken.None);
        try
        {
            return await work();
        }
        finally
        {
            _lock.Release();
        }
    }
}
