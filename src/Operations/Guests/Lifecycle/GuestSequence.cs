using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Works through the guests of a plan, one at a time. A failure of one guest does not stop the others.</summary>
internal sealed class GuestSequence(TargetResolver resolver, GuestSnapshotLock snapshotLock, GuestLockWaiter lockWaiter)
{
    public static PlannedTarget ToTarget(string cluster, int vmid, Effect effect) =>
        new(new(Kind.Guest, PlanText.FormatNumber(vmid), cluster), effect);

    /// <summary>Runs an action on each guest that the gate evaluated, under the guest's snapshot lock.</summary>
    /// <remarks>The action returns what it has changed, or null if there was nothing to do.</remarks>
    public async Task RunAsync(
        ToolRun run,
        string verb,
        Func<GuestHandle, Task<string?>> action,
        CancellationToken cancellationToken
    )
    {
        // Guests that are being updated go last, so that they do not delay the others.
        var guests = run
            .Targets.Select(t => (t.State, Vmid: int.Parse(t.State.Target.Id, CultureInfo.InvariantCulture)))
            .OrderBy(g => snapshotLock.IsHeld(g.State.Target.Cluster, g.Vmid))
            .ToList();
        run.Expect(verb, "guest", guests.Select(guest => ResourceRef.FormatGuest(guest.State.Name, guest.Vmid)));
        foreach (var (state, vmid) in guests)
        {
            var key = state.Target.Cluster;
            var label = ResourceRef.FormatGuest(state.Name, vmid);
            if (snapshotLock.IsHeld(key, vmid))
            {
                run.Progress($"Waiting for another operation on {label}");
            }

            using var lease = await snapshotLock.AcquireAsync(key, vmid, cancellationToken);
            await run.RunTargetAsync(label, async () =>
            {
                await lockWaiter.WaitAsync(GetHandle(key, vmid), run, cancellationToken);
                var (handle, _) = await GetHandle(key, vmid).PinTo(run).LocateAsync(cancellationToken);
                return await action(handle) is { } changes
                    ? TargetResult.Done(label, changes)
                    : TargetResult.NothingToDo(label);
            });
        }
    }

    // Hours can pass after the gate's check, in which the guest may have moved or been replaced.
    private GuestHandle GetHandle(string key, int vmid)
    {
        var cluster = resolver.GetClusters(null).FirstOrDefault(c => c.Key == key);
        return cluster?.Current.Guest(vmid) is { Missing: false } guest
            ? resolver.CreateHandle(cluster, guest)
            : throw new WrongStateException("The guest no longer exists.");
    }
}
