using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>Blocks all changes: refuses new calls, denies pending requests and cancels running calls.</summary>
public sealed class KillSwitch
{
    private readonly KernelContext _context;

    internal KillSwitch(KernelContext context) => _context = context;

    /// <summary>The current state. The switch counts as on if its state cannot be read.</summary>
    public KillState State =>
        _context.KillSwitch.ForcedOn
            ? KillState.Unreadable with
            {
                By = "turned on while the safety store was unavailable",
            }
            : _context.Store.ReadKillState();

    /// <summary>Whether the switch counts as on only because its state cannot be read.</summary>
    public bool IsUnreadable => State == KillState.Unreadable;

    /// <summary>Turns the switch on (operator role) or off (admin role). Only signed-in users can change it.</summary>
    public async Task<Verdict> SetAsync(bool active, Caller by, CancellationToken cancellationToken)
    {
        var requiredRole = active ? Role.Operator : Role.Admin;
        if (
            by is not Caller.Operator user
            || user.Role < requiredRole
            || !(await _context.Host.RoleOf(user.User, cancellationToken) >= requiredRole)
        )
        {
            return new(
                VerdictCode.DenyRole,
                active
                    ? "Only a signed-in operator can turn on the kill switch."
                    : "Only a signed-in administrator can turn off the kill switch."
            );
        }

        if (active)
        {
            _context.KillSwitch.ForcedOn = true;
        }

        var verdict = Save(active, by);
        if (active)
        {
            _context.Executor.StopWrites("the kill switch was turned on");
        }

        if (verdict.Allows)
        {
            _context.KillSwitch.ForcedOn = false;
            _context.Host.Tell(
                new Notice(
                    NoticeKind.KillSwitch,
                    null,
                    active ? $"Kill switch turned on by {user.User}" : $"Kill switch turned off by {user.User}"
                )
            );
        }

        return verdict;
    }

    /// <summary>Turns the kill switch on in a folder that no kernel has open. Creates the store if there is none.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be written.</exception>
    public static void ActivateInFolder(string folder, string by, TimeProvider time)
    {
        using var store = new SafetyStore(folder, time, new MonotonicClock(time), static _ => { });
        store.Write(transaction => transaction.Settings.SetKillState(true, by, time.GetUtcNow()));
    }

    private Verdict Save(bool active, Caller by)
    {
        try
        {
            return _context.Store.Write(transaction =>
            {
                transaction.Settings.SetKillState(active, by.Person!, _context.Time.GetUtcNow());
                transaction.Jobs.StopWhere(_ => active, "The kill switch was turned on.");
                var denied = active
                    ? transaction.Approvals.DenyAll(by.Person!, "the kill switch was turned on", _context.Clock.Now)
                    : [];
                transaction.Audit.Append(
                    AuditEntryFactory.Create(
                        _context.AuditEntries.NewId(),
                        AuditPart.Decision,
                        by,
                        new Turn("switch", ""),
                        "",
                        Tier.Black,
                        active ? "KILL_ON" : "KILL_OFF",
                        new JsonObject { ["denied"] = denied.Count }
                    )
                );
                return new Verdict(
                    VerdictCode.AllowLogged,
                    active ? "All changes are now blocked." : "Changes are allowed again."
                );
            });
        }
        catch (StoreUnavailableException e)
        {
            return new(
                VerdictCode.DenyState,
                active
                    ? $"The kill switch is on until the server restarts, but could not be saved: {e.Message}"
                    : e.Message
            );
        }
    }
}
