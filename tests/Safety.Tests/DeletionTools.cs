using System.ComponentModel;

namespace Jarvis.Safety.Tests;

/// <summary>A tool that only a signed-in user can request. Like the server's, it takes a backup and then deletes.</summary>
internal sealed class DeletionTools(FakeCluster cluster)
{
    [Tool(Tier.Orange, Outside = false, UserOnly = true), Description("Deletes a guest.")]
    [ReadBack("the guest list")]
    public Planned<string> DeleteGuest([Target(Kind.Guest)] GuestRef guest, bool backup = false)
    {
        var plan = new Plan { Summary = $"Delete {guest}.", Binds = [cluster.Guests[guest.Id.Value].Identity!] };
        return new(plan, async (run, cancellationToken) =>
        {
            if (backup)
            {
                run.Started($"UPID:pve1:{guest.Id}");
                cluster.Entered.TrySetResult();
                await cluster.Release.Task.WaitAsync(cancellationToken);
            }

            run.Report(Verification.Verified("the guest is gone"));
            return cluster.RecordEffect($"remove {guest.Id} for {run.Caller.Kind} on {run.Turn.Channel}");
        });
    }
}
