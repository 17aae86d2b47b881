namespace Jarvis.Simulator.Engine;

/// <summary>Starts, stops or migrates all guests of a node.</summary>
internal sealed class BulkActionService(VirtualCluster cluster)
{
    public string StartAll(string nodeName, string user, bool force = false, IReadOnlyCollection<int>? vmids = null)
    {
        cluster.Quorum.Require(nodeName);
        return cluster.Tasks.Launch(cluster.GetLiveNode(nodeName), "startall", "", user, run =>
        {
            var queue = new Queue<VirtualGuest>(
                cluster
                    .GuestsOn(nodeName)
                    .Where(g =>
                        !g.Template
                        && !g.Running
                        && (vmids is null ? force || g.Onboot : vmids.Contains(g.VmId))
                        && cluster.Ha.FindManagedResource(g) is null
                    )
                    .OrderBy(StartOrder)
                    .ThenBy(g => g.VmId)
            );
            Next();

            void Next()
            {
                if (!queue.TryDequeue(out var guest))
                {
                    run.Complete();
                    return;
                }

                if (!guest.Running && cluster.IsStillOnNode(guest, nodeName))
                {
                    run.Log($"Starting {guest.TypeLabel} {guest.VmId}");
                    cluster.Power.StartWorker(guest, user, false);
                }

                run.After(cluster.Random.NextDuration(1.5, 3.5) + StartDelay(guest), Next);
            }
        });
    }

    public string StopAll(
        string nodeName,
        string user,
        IReadOnlyCollection<int>? vmids = null,
        int timeout = 180,
        bool force = true
    ) => RunBulkAction(nodeName, "stopall", user, vmids, true, (run, guest) =>
        {
            run.Log($"Stopping {guest.TypeLabel} {guest.VmId} (timeout = {timeout} seconds)");
            if (guest.Running)
            {
                cluster.Power.Shutdown(guest, user, timeout, force);
            }
        });

    public string MigrateAll(
        string nodeName,
        string target,
        string user,
        IReadOnlyCollection<int>? vmids = null,
        bool withLocalDisks = false
    )
    {
        cluster.GetNode(target);
        if (target == nodeName)
        {
            throw PveException.InvalidParameter("target", "target is local node.");
        }

        return RunBulkAction(nodeName, "migrateall", user, vmids, false, (run, guest) =>
        {
            run.Log($"Migrating {guest.TypeLabel} {guest.VmId}");
            try
            {
                cluster.Migration.Migrate(
                    guest,
                    target,
                    user,
                    new MigrationOptions
                    {
                        Online = guest.Kind == GuestKind.Qemu,
                        Restart = guest.Kind == GuestKind.Lxc,
                        WithLocalDisks = withLocalDisks,
                    }
                );
            }
            catch (PveException e)
            {
                run.Task.Warn(e.Reason);
            }
        });
    }

    private string RunBulkAction(
        string nodeName,
        string type,
        string user,
        IReadOnlyCollection<int>? vmids,
        bool runningOnly,
        Action<TaskContext, VirtualGuest> action
    )
    {
        cluster.Quorum.Require(nodeName);
        return cluster.Tasks.Launch(cluster.GetLiveNode(nodeName), type, "", user, run =>
        {
            var waiting = new Queue<VirtualGuest>(
                cluster
                    .GuestsOn(nodeName)
                    .Where(g => !g.Template && (g.Running || !runningOnly) && (vmids is null || vmids.Contains(g.VmId)))
                    .OrderByDescending(StartOrder)
                    .ThenBy(g => g.VmId)
            );
            Next();

            void Next()
            {
                if (!waiting.TryDequeue(out var guest))
                {
                    run.Complete();
                }
                else if (cluster.IsStillOnNode(guest, nodeName))
                {
                    action(run, guest);
                    Wait(guest, 900);
                }
                else
                {
                    Next();
                }
            }

            void Wait(VirtualGuest guest, int secondsLeft)
            {
                if (guest.LockHolder is not { Running: true } || secondsLeft == 0)
                {
                    Next();
                }
                else
                {
                    run.AfterWithoutRefresh(TimeSpan.FromSeconds(1), () => Wait(guest, secondsLeft - 1));
                }
            }
        });
    }

    private static int StartOrder(VirtualGuest guest) => GetStartupOption(guest, "order=") ?? int.MaxValue;

    private static TimeSpan StartDelay(VirtualGuest guest) => TimeSpan.FromSeconds(GetStartupOption(guest, "up=") ?? 0);

    private static int? GetStartupOption(VirtualGuest guest, string key)
    {
        var part = guest.Config["startup"]?.Split(',').FirstOrDefault(p => p.StartsWith(key, StringComparison.Ordinal));
        return part is not null && int.TryParse(part[key.Length..], out var n) ? n : null;
    }
}
