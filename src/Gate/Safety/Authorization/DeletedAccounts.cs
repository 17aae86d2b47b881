namespace Jarvis.Safety;

/// <summary>Separates what the kernel holds for a deleted account from a later account with the same name.</summary>
public sealed class DeletedAccounts
{
    private static readonly string[] ActorPrefixes = ["person:", "model:"];
    private readonly KernelContext _context;
    private readonly Approvals _approvals;

    internal DeletedAccounts(KernelContext context, Approvals approvals)
    {
        _context = context;
        _approvals = approvals;
    }

    /// <summary>Returns the name that the records of a deleted account carry. No account can have it.</summary>
    public static string FormatName(string user) => $"{user} (deleted)";

    /// <summary>
    /// Withdraws the user's open requests and unused approvals, stops their jobs, renames the user in past requests and
    /// runs, and deletes the user's budgets, denials, idempotency keys and cached results. The audit log is not changed.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The store cannot be written.</exception>
    public void Disown(string user)
    {
        var actors = ActorPrefixes.Select(prefix => prefix + user).ToList();
        foreach (var actor in actors)
        {
            _context.Executor.RenameActor(actor, FormatName(actor));
            _context.OutputCache.Remove(actor);
        }

        _approvals.WithdrawForUser(user, $"the account {user} was deleted");
        _context.Store.Write(transaction =>
        {
            transaction.Jobs.StopWhere(
                job => job.Caller.Person == user || job.ApprovedBy == user,
                $"The account {PlainText.Shown(user, 100)} was deleted."
            );
            transaction.Approvals.RenameUser(user, FormatName(user));
            transaction.Limits.DeleteDenials(CallAuthorizer.DenialKey(user, actor: "", digest: ""));
            foreach (var actor in actors)
            {
                transaction.Approvals.RenameActor(actor, FormatName(actor));
                transaction.Runs.RenameActor(actor, FormatName(actor));
                transaction.Limits.DeleteActor(actor);
            }
        });
    }

    /// <summary>Returns the refusal if the caller's account was deleted, even if its name is in use again.</summary>
    internal static async Task<Verdict?> CheckAsync(
        Caller caller,
        HostDelegates host,
        CancellationToken cancellationToken
    ) =>
        caller is { Person: { } user, AccountId: { } id } && await host.AccountIdOf(user, cancellationToken) != id
            ? new(VerdictCode.DenyRole, $"The account of {PlainText.Shown(user, 100)} was deleted.")
            : null;
}
