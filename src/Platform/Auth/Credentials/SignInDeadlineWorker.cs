using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Platform.Auth;

/// <summary>Warns before <see cref="Account.GetSignInDueAt"/> suspends an account's credentials, and reports when it has.</summary>
internal sealed class SignInDeadlineWorker(
    AccountStore accounts,
    EventLog events,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "single sign-on deadlines")
{
    public const string EventFamily = "sso";

    protected override TimeSpan Period => TimeSpan.FromMinutes(15);

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        if (accounts.DatabaseError is not null || !events.Health.Available)
        {
            return;
        }

        foreach (var account in await accounts.ListAccountsAsync(cancellationToken))
        {
            var now = time.GetUtcNow();
            if (account.NeedsWarning(now))
            {
                await accounts.RecordWarningAsync(account.Name, now, cancellationToken);
            }

            if (account.GetSignInDueAt(now) is { } dueAt && dueAt.AddDays(-Account.SuspensionWarningDays) <= now)
            {
                await ReportOnceAsync(account, dueAt, cancellationToken);
            }
        }
    }

    private async Task ReportOnceAsync(Account account, DateTimeOffset dueAt, CancellationToken cancellationToken)
    {
        var isOverdue = dueAt <= time.GetUtcNow();
        var type = isOverdue ? "sso.access-suspended" : "sso.sign-in-due";
        var correlation = $"{account.Id:N} {Timestamps.FormatIso(dueAt)}";
        var credentials = await accounts.ListCredentialsAsync(account.Name, cancellationToken);
        if (
            credentials.Count == 0
            || (await events.ReadAsync(new() { Type = type, Correlation = correlation }, cancellationToken)).Items.Count
                > 0
        )
        {
            return;
        }

        var (name, access) = (account.Name, Credential.Describe(credentials));
        await events.AppendAsync(
            new()
            {
                Type = type,
                Severity = Severity.Warning,
                Source = Source.System,
                Actor = name,
                Correlation = correlation,
                Summary = isOverdue
                    ? $"The access of {name} is suspended until they sign in again. That includes {access}. Remove the account if they have left."
                    : $"{name} must sign in to the dashboard by {Timestamps.Format(dueAt)}. Otherwise Jarvis suspends {access}.",
            },
            cancellationToken
        );
    }
}
