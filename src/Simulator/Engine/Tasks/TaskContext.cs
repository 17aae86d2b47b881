using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>The API that a running task uses to log, wait and finish.</summary>
internal sealed class TaskContext(VirtualCluster cluster, VirtualTask task)
{
    public VirtualTask Task => task;
    public DateTimeOffset Now => cluster.Now;
    public bool Running => task.Running;

    public void Log(string line) => task.Write(line);

    public void OnAbort(Action cleanUp) => task.OnAbort = cleanUp;

    public void After(TimeSpan delay, Action step) => cluster.ScheduleAfter(delay, () => Continue(step));

    /// <summary>Schedules a step that only writes a log line, so the cached view needs no refresh.</summary>
    public void AfterWithoutRefresh(TimeSpan delay, Action step) =>
        cluster.ScheduleAfterWithoutRefresh(delay, () => Continue(step));

    /// <summary>
    /// Divides a duration into equal steps and calls <paramref name="step"/> with each step's number, from 1, until it
    /// returns false. Only the last step refreshes the cached view.
    /// </summary>
    public void RunInSteps(TimeSpan duration, int steps, Func<int, bool> step)
    {
        Schedule(1);

        void Schedule(int number)
        {
            if (number == steps)
            {
                After(duration / steps, () => step(number));
                return;
            }

            AfterWithoutRefresh(duration / steps, () =>
            {
                if (step(number))
                {
                    Schedule(number + 1);
                }
            });
        }
    }

    /// <summary>Simulates a copy at the given speed in MiB/s, logging progress every few seconds.</summary>
    public void SimulateCopy(long bytes, double speed, Action continuation)
    {
        var total = TimeSpan.FromSeconds(Math.Max(1, Math.Round(bytes / (speed * ByteSizes.MiB), 1)));
        var steps = Math.Clamp((int)(total.TotalSeconds / 3), 1, 40);
        RunInSteps(total, steps, i =>
        {
            var progress = (double)i / steps;
            var amount = $"{ByteSizes.FormatReadable(bytes * progress)} of {ByteSizes.FormatReadable(bytes)}";
            Log(string.Create(CultureInfo.InvariantCulture, $"transferred {amount} ({progress * 100:F2}%)"));
            if (i == steps)
            {
                continuation();
            }

            return true;
        });
    }

    private void Continue(Action step)
    {
        if (task.Running)
        {
            RunStep(step);
        }
    }

    public void Complete()
    {
        if (cluster.Faults.OfKind("task-warnings").Any(f => f.Target == "*" || f.Target == task.Upid.Node))
        {
            task.Warn("the task logged a warning");
        }

        Fail(null);
    }

    public void Fail(string? error) => task.End(cluster.Now, error);

    public void RunStep(Action step)
    {
        try
        {
            step();
        }
        catch (PveException e)
        {
            task.OnAbort?.Invoke();
            Fail(e.Reason);
        }
    }

    /// <summary>Waits up to ten seconds for the guest's configuration file to be free, as Proxmox does.</summary>
    public void WithLock(VirtualGuest guest, Action step)
    {
        TryAcquire(10);

        void TryAcquire(int attemptsLeft)
        {
            if (guest.LockHolder is not { Running: true } holder || holder == task)
            {
                guest.LockHolder = task;
                step();
            }
            else if (attemptsLeft == 0)
            {
                Fail(
                    "can't lock file '"
                        + (
                            guest.Kind == GuestKind.Qemu
                                ? $"/var/lock/qemu-server/lock-{guest.VmId}.conf"
                                : $"/run/lock/lxc/pve-config-{guest.VmId}.lock"
                        )
                        + "' - got timeout"
                );
            }
            else
            {
                if (attemptsLeft == 10)
                {
                    Log("trying to acquire lock...");
                }

                After(TimeSpan.FromSeconds(1), () => TryAcquire(attemptsLeft - 1));
            }
        }
    }
}
