using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Identity;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Adds, updates and removes accounts. A changed account is signed out, and at least one administrator always remains.
/// </summary>
public sealed class UserService(
    AccountStore store,
    AccountDataCleaner cleaner,
    SessionService sessionService,
    CredentialService credentials,
    WallTokenService wallTokens,
    IPasswordHasher<Account> hasher,
    EventLog events,
    TimeProvider time
)
{
    public async Task<IReadOnlyList<UserView>> ListAsync(CurrentUser currentUser, CancellationToken cancellationToken)
    {
        var accounts = await store.ListAccountsAsync(cancellationToken);
        var activeSessions = (await sessionService.ListAsync(cancellationToken))
            .Where(s => !s.IsWall)
            .ToLookup(s => s.User, StringComparer.Ordinal);
        return [.. accounts.Select(a => ToView(a, [.. activeSessions[a.Name]], currentUser))];
    }

    public async Task<UserView?> FindAsync(string name, CurrentUser currentUser, CancellationToken cancellationToken) =>
        (await ListAsync(currentUser, cancellationToken)).FirstOrDefault(u => u.Name == name);

    public async Task<UserChangeResult> AddAsync(
        string name,
        AccountRole role,
        string password,
        string actor,
        AccessScope? scope,
        CancellationToken cancellationToken
    )
    {
        if (role is AccountRole.Admin && scope is not null)
        {
            return UserChangeResult.ScopedAdmin;
        }

        if (await store.FindAccountAsync(name, cancellationToken) is not null)
        {
            return UserChangeResult.NameTaken;
        }

        var account = CreateAccount(name, role, password) with { Scope = scope };
        if (!await store.AddAsync(account, onlyIfFirst: false, cancellationToken))
        {
            return UserChangeResult.NameTaken;
        }

        await cleaner.CompleteAsync(name);
        events.PostUserEvent(
            "user.added",
            Severity.Warning,
            actor,
            $"{actor} added the account {name} ({Policies.ForRole(role)}{(scope is null ? "" : $"; {scope}")})"
        );
        return UserChangeResult.Success;
    }

    /// <summary>Creates the first account as an administrator. Returns false if an account already exists.</summary>
    public async Task<bool> AddFirstAsync(
        string name,
        string password,
        string address,
        CancellationToken cancellationToken
    )
    {
        if (
            await store.HasAccountsAsync(cancellationToken)
            || !await store.AddAsync(
                CreateAccount(name, AccountRole.Admin, password),
                onlyIfFirst: true,
                cancellationToken
            )
        )
        {
            return false;
        }

        await cleaner.CompleteAsync(name);
        events.PostUserEvent(
            "user.added",
            Severity.Warning,
            name,
            $"{name} was set up as the first administrator, from {address}"
        );
        return true;
    }

    /// <summary>Sets the role and the scope, and ends the account's sessions if either has changed.</summary>
    public Task<UserChangeResult> SetAccessAsync(
        string name,
        AccountRole role,
        AccessScope? scope,
        string actor,
        CancellationToken cancellationToken
    ) => UpdateAsync(name, role, password: null, new ScopeChange(scope), keepAccess: false, actor, cancellationToken);

    /// <summary>
    /// Changes the role, the password or the scope, and ends the account's sessions. A new password also revokes its API
    /// keys, connected apps and wall links, unless <paramref name="keepAccess"/> is set.
    /// </summary>
    public async Task<UserChangeResult> UpdateAsync(
        string name,
        AccountRole? role,
        string? password,
        ScopeChange? scope,
        bool keepAccess,
        string actor,
        CancellationToken cancellationToken
    )
    {
        if (await store.FindAccountAsync(name, cancellationToken) is not { } existing)
        {
            return UserChangeResult.NotFound;
        }

        // A password would keep working after the provider has withdrawn access.
        if (password is not null && !existing.HasPassword)
        {
            return UserChangeResult.SsoAccount;
        }

        if (role == existing.Role)
        {
            role = null;
        }

        if (scope?.Value == existing.Scope)
        {
            scope = null;
        }

        if (role is null && password is null && scope is null)
        {
            return UserChangeResult.Success;
        }

        if ((role ?? existing.Role) is AccountRole.Admin && (scope is null ? existing.Scope : scope.Value) is not null)
        {
            return UserChangeResult.ScopedAdmin;
        }

        (string, DateTimeOffset)? newPassword = password is null
            ? null
            : (hasher.HashPassword(existing, password), time.GetUtcNow());
        if (await store.UpdateAsync(name, role, newPassword, scope, cancellationToken) is not { } effects)
        {
            return await GetFailureReasonAsync(name, cancellationToken);
        }

        if (scope is not null)
        {
            PostChange(actor, $"{actor} changed the scope of {name} ({scope.Value?.ToString() ?? "unrestricted"})");
        }

        if (role is { } newRole)
        {
            var passwordNote = password is null ? "" : " and set the password";
            PostChange(actor, $"{actor} changed the role of {name} to {Policies.ForRole(newRole)}{passwordNote}");
        }
        else if (password is not null)
        {
            PostChange(actor, $"{actor} set the password of {name}");
        }

        var changedPart = role is null && password is null ? "scope" : "role or password";
        await sessionService.EndAllForUserAsync(name, $"the account's {changedPart} was changed");
        if (role is not null || scope is not null)
        {
            var changed = existing with
            {
                Role = role ?? existing.Role,
                Scope = scope is null ? existing.Scope : scope.Value,
            };
            await CompleteAccessChangeAsync(new(existing, changed), effects, actor);
        }

        if (password is not null)
        {
            await credentials.RevokeAsync(name, keepAccess ? CredentialKinds.ChatLink : CredentialKinds.All);
        }

        return UserChangeResult.Success;
    }

    /// <summary>Removes an account. Its wall links pass to the actor if <paramref name="takeWallLinks"/> is set.</summary>
    public async Task<UserChangeResult> RemoveAsync(
        string name,
        string actor,
        bool takeWallLinks,
        CancellationToken cancellationToken
    )
    {
        if (!await store.RemoveAsync(name, takeWallLinks ? actor : null, cancellationToken))
        {
            return await GetFailureReasonAsync(name, cancellationToken);
        }

        var takeover = takeWallLinks ? " and took over its wall links" : "";
        events.PostUserEvent("user.removed", Severity.Warning, actor, $"{actor} removed the account {name}{takeover}");
        await sessionService.EndAllForUserAsync(name, "the account was removed");
        await cleaner.CompleteAsync(name);
        await wallTokens.EndInvalidSessionsAsync(CancellationToken.None);
        return UserChangeResult.Success;
    }

    /// <summary>
    /// Sets the user's own password, ends their other sessions, and revokes their connected apps unless
    /// <paramref name="keepAccess"/> is set. Fails if the password has changed since it was verified.
    /// </summary>
    public async Task<UserChangeResult> SetOwnPasswordAsync(
        CurrentUser currentUser,
        string checkedHash,
        string password,
        bool keepAccess,
        CancellationToken cancellationToken
    )
    {
        if (await store.FindAccountAsync(currentUser.Name, cancellationToken) is not { } account)
        {
            return UserChangeResult.NotFound;
        }

        if (
            !await store.ReplacePasswordAsync(
                currentUser.Name,
                checkedHash,
                hasher.HashPassword(account, password),
                time.GetUtcNow(),
                cancellationToken
            )
        )
        {
            return UserChangeResult.NotFound;
        }

        events.PostUserEvent(
            "password.changed",
            Severity.Info,
            currentUser.Name,
            $"{currentUser.Name} changed their password"
        );
        await sessionService.EndWhereAsync(
            s => s.User == currentUser.Name && !s.IsWall && s.Id != currentUser.Session,
            "the password was changed"
        );
        var apps = keepAccess ? CredentialKinds.None : CredentialKinds.ConnectedApps;
        await credentials.RevokeAsync(currentUser.Name, apps | CredentialKinds.ChatLink);
        return UserChangeResult.Success;
    }

    private void PostChange(string actor, string summary) =>
        events.PostUserEvent("user.changed", Severity.Warning, actor, summary);

    private async Task CompleteAccessChangeAsync(AccessChange change, IReadOnlyList<string> effects, string actor)
    {
        await cleaner.OnAccessChangedAsync(change);
        if (effects.Count > 0)
        {
            events.PostUserEvent(
                "user.access-revoked",
                Severity.Warning,
                actor,
                $"The new role or scope of {change.User} {DisplayFormat.List(effects)}"
            );
            await credentials.CompleteAsync(change.User);
        }
    }

    private async Task<UserChangeResult> GetFailureReasonAsync(string name, CancellationToken cancellationToken) =>
        await store.FindAccountAsync(name, cancellationToken) is null
            ? UserChangeResult.NotFound
            : UserChangeResult.LastAdmin;

    private Account CreateAccount(string name, AccountRole role, string password)
    {
        var now = time.GetUtcNow();
        var account = new Account
        {
            Name = name,
            Role = role,
            PasswordHash = "",
            CreatedAt = now,
            PasswordChangedAt = now,
        };
        account.PasswordHash = hasher.HashPassword(account, password);
        return account;
    }

    private UserView ToView(Account account, ActiveSession[] activeSessions, CurrentUser currentUser)
    {
        DateTimeOffset? lastSeenAt = activeSessions.Length == 0 ? null : activeSessions.Max(s => s.LastSeenAt);
        return new(
            account.Name,
            account.Role,
            account.CreatedAt,
            account.PasswordChangedAt,
            activeSessions.Length,
            lastSeenAt > account.LastSeenAt || account.LastSeenAt is null ? lastSeenAt : account.LastSeenAt,
            account.Name == currentUser.Name && !currentUser.Wall
        )
        {
            Scope = account.Scope,
            Sso = !account.HasPassword,
            SignInDueAt = account.GetSignInDueAt(time.GetUtcNow()),
        };
    }
}

public enum UserChangeResult
{
    Success,
    NotFound,
    NameTaken,
    SsoAccount,
    LastAdmin,
    ScopedAdmin,
}

/// <summary>An account as shown to administrators.</summary>
/// <param name="Name">The lowercase account name.</param>
/// <param name="Role">The account's role.</param>
/// <param name="CreatedAt">When the account was created.</param>
/// <param name="PasswordAt">When the password was last set.</param>
/// <param name="Sessions">The number of active sessions.</param>
/// <param name="SeenAt">When the account was last active, or null if never.</param>
/// <param name="You">Whether this is the account of the current request.</param>
public sealed record UserView(
    string Name,
    AccountRole Role,
    DateTimeOffset CreatedAt,
    DateTimeOffset PasswordAt,
    int Sessions,
    DateTimeOffset? SeenAt,
    bool You
)
{
    /// <summary>Whether the account has no password and signs in only through single sign-on.</summary>
    public bool Sso { get; init; }

    /// <summary>When the API keys, connected apps and links of a single sign-on account are suspended without a sign-in.</summary>
    public DateTimeOffset? SignInDueAt { get; init; }

    /// <summary>The part of the infrastructure that the account can access, or null for all of it.</summary>
    public AccessScope? Scope { get; init; }

    /// <summary>Only in the response to a change: the parts of the scope that match nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Warnings { get; init; }
}
