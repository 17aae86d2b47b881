namespace Jarvis.Simulator.Engine;

/// <summary>A Proxmox worker task, with its log and exit status.</summary>
internal sealed class VirtualTask(VirtualUpid upid, DateTimeOffset started)
{
    private readonly List<string> log = [];

    public VirtualUpid Upid => upid;
    public string Id { get; } = upid.ToString();
    public DateTimeOffset Started => started;
    public DateTimeOffset? Ended { get; private set; }
    public bool Running => Ended is null;

    /// <summary>OK, WARNINGS: n or the error text; null while it runs.</summary>
    public string? ExitStatus { get; private set; }
    public IReadOnlyList<string> Log => log;
    public int Warnings { get; private set; }

    internal Action? OnAbort { get; set; }

    public void Write(string line)
    {
        if (Running && log.Count < 5000)
        {
            log.Add(line);
        }
    }

    public void Warn(string line)
    {
        Write("WARN: " + line);
        Warnings++;
    }

    /// <summary>Ends the task without a final log line, as when its node loses power.</summary>
    public void Kill(DateTimeOffset at)
    {
        ExitStatus = "unexpected status";
        Ended = at;
        OnAbort = null;
    }

    public void End(DateTimeOffset at, string? error = null)
    {
        if (!Running)
        {
            return;
        }

        ExitStatus = error ?? (Warnings > 0 ? $"WARNINGS: {Warnings}" : "OK");
        log.Add(error is null ? "TASK " + ExitStatus : "TASK ERROR: " + error);
        Ended = at;
        OnAbort = null;
    }
}
