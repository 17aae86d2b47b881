using Jarvis.Server.Auth.Sessions;
using Jarvis.Server.Events;
using Microsoft.AspNetCore.Identity;

namespace Jarvis.Server.Auth.Accounts;

/// <summary>
/// Adds, updates and removes accounts. A changed account is signed out, and at least one administrator always remains.
/// </summary>
public sealed class UserService(
    AccountStore store,
    SessionService sessionService,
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
        Role role,
        string password,
        string actor,
        CancellationToken cancellationToken
    )
    {
        if (await store.FindAccountAsync(name, cancellationToken) is not null)
        {
            return UserChangeResult.NameTaken;
        }

        if (!await store.AddAsync(CreateAccount(name, role, password), onlyIfFirst: false, cancellationToken))
        {
            return UserChangeResult.NameTaken;
        }

        events.PostUserEvent(
            "user.added",
            Severity.Warning,
            actor,
            $"{actor} added the account {name} ({Policies.ForRole(role)})"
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
            || !await store.AddAsync(CreateAccount(name, Role.Admin, password), onlyIfFirst: true, cancellationToken)
        )
        {
            return false;
        }

        events.PostUserEvent(
            "user.added",
            Severity.Warning,
            name,
            $"{name} was set up as the first administrator, from {address}"
        );
        return true;
    }

    /// <summary>Changes the role, the password or both, and ends the account's sessions.</summary>
    public async Task<UserChangeResult> UpdateAsync(
        string name,
        Role? role,
        string? password,
        string actor,
        CancellationToken cancellationToken
    )
    {
        if (await store.FindAccountAsync(name, cancellationToken) is not { } existing)
        {
            return UserChangeResult.NotFound;
        }

        if (role == existing.Role)
        {
            role = null;
        }

        if (role is null && password is null)
        {
            return UserChangeResult.Success;
        }

        (string, DateTimeOffset)? newPassword = password is null
            ? null
            : (hasher.HashPassword(existing, password), time.GetUtcNow());
        if (!await store.UpdateAsync(name, role, newPassword, cancellationToken))
        {
            return await GetFailureReasonAsync(name, cancellationToken);
        }

        events.PostUserEvent(
            "user.changed",
            Severity.Warning,
            actor,
            (role, newPassword) switch
            {
                ({ } newRole, null) => $"{actor} changed the role of {name} to {Policies.ForRole(newRole)}",
                ({ } newRole, _) =>
                    $"{actor} changed the role of {name} to {Policies.ForRole(newRole)} and set the password",
                _ => $"{actor} set the password of {name}",
            }
        );
        await sessionService.EndAllForUserAsync(name, "the account's role or password was changed");
        return UserChangeResult.Success;
    }

    public async Task<UserChangeResult> RemoveAsync(string name, string actor, CancellationToken cancellationToken)
    {
        if (!await store.RemoveAsync(name, cancellationToken))
        {
            return await GetFailureReasonAsync(name, cancellationToken);
        }

        events.PostUserEvent("user.removed", Severity.Warning, actor, $"{actor} removed the account {name}");
        await sessionService.EndAllForUserAsync(name, "the account was removed");
        return UserChangeResult.Success;
    }

    /// <summary>
    /// Sets the user's own password and ends their other sessions. Fails if the password has changed since it was
    /// verified.
    /// </summary>
    public async Task<UserChangeResult> SetOwnPasswordAsync(
        CurrentUser currentUser,
        string checkedHash,
        string password,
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
        return UserChangeResult.Success;
    }

    private async Task<UserChangeResult> GetFailureReasonAsync(string name, CancellationToken cancellationToken) =>
        await store.FindAccountAsync(name, cancellationToken) is null
            ? UserChangeResult.NotFound
            : UserChangeResult.LastAdmin;

    private Account CreateAccount(string name, Role role, string password)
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

    private static UserView ToView(Account account, ActiveSession[] activeSessions, CurrentUser currentUser)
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
        );
    }
}

public enum UserChangeResult
{
    Success,
    NotFound,
    NameTaken,
    LastAdmin,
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
    Role Role,
    DateTimeOffset CreatedAt,
    DateTimeOffset PasswordAt,
    int Sessions,
    DateTimeOffset? SeenAt,
    bool You
);
