namespace Jarvis.Server.Monitoring;

/// <summary>How a guest stands, as far as it concerns whether something is wrong.</summary>
internal enum Standing
{
    /// <summary>Not seen before.</summary>
    New,
    Up,

    /// <summary>It does not run, and is not meant to.</summary>
    Off,

    /// <summary>It will be back by itself: a backup, a move or a restart holds it, or its node is starting its guests.</summary>
    Away,

    /// <summary>It stopped, and why is being looked into.</summary>
    InDoubt,

    /// <summary>It stopped although nobody asked for it.</summary>
    Down,

    /// <summary>It stands still although nobody asked for it.</summary>
    Halted,

    /// <summary>It ran when its node was last seen.</summary>
    Lost,
}

/// <summary>What a look shows of a guest.</summary>
internal enum Seen
{
    Running,
    Stopped,
    Paused,
    Dark,
}

/// <summary>What explains that a guest does not run.</summary>
internal enum Reason
{
    None,

    /// <summary>A person, a tool, high availability or a maintenance window wants it so, or the guest shut itself down.</summary>
    Asked,

    /// <summary>All guests of its node were stopped: if the node goes down, it is to come back with it.</summary>
    WithNode,

    /// <summary>What holds it goes on.</summary>
    Passing,

    /// <summary>What held it is over for a while, and it is not back.</summary>
    Late,

    /// <summary>It was looked into, and nothing excuses it.</summary>
    Crashed,
}

/// <summary>The transitions of a guest, all of them. What is not listed changes nothing.</summary>
internal static class Transitions
{
    public static Standing Of(Standing was, Seen seen, Reason reason) =>
        (was, seen, reason) switch
        {
            (_, Seen.Running, _) => Standing.Up,

            (Standing.Off, Seen.Dark, Reason.WithNode) => Standing.Lost,
            (_, _, Reason.WithNode) => Of(was, seen, Reason.Asked),

            // The first sighting is silent.
            (Standing.New, Seen.Stopped or Seen.Paused, _) => Standing.Off,

            (Standing.Up or Standing.Away or Standing.InDoubt or Standing.Down or Standing.Halted, Seen.Dark, _) =>
                Standing.Lost,

            (Standing.Up or Standing.Halted, Seen.Stopped, Reason.Asked) => Standing.Off,
            (Standing.Up or Standing.Halted, Seen.Stopped, Reason.Passing) => Standing.Away,
            (Standing.Up or Standing.Halted, Seen.Stopped, _) => Standing.InDoubt,

            // Its node is back, and starts its guests.
            (Standing.Lost, Seen.Stopped, Reason.Asked) => Standing.Off,
            (Standing.Lost, Seen.Stopped, _) => Standing.Away,

            (Standing.Away, Seen.Stopped, Reason.Asked) => Standing.Off,
            (Standing.Away, Seen.Stopped, Reason.Late) => Standing.InDoubt,

            (Standing.InDoubt, Seen.Stopped, Reason.Asked) => Standing.Off,
            (Standing.InDoubt, Seen.Stopped, Reason.Passing) => Standing.Away,
            (Standing.InDoubt, Seen.Stopped, Reason.Crashed) => Standing.Down,

            // Somebody says that it may stay as it is.
            (Standing.Down, Seen.Stopped, Reason.Asked) => Standing.Off,
            (Standing.Halted, Seen.Paused, Reason.Asked) => Standing.Off,

            (Standing.Up or Standing.Lost, Seen.Paused, Reason.Asked) => Standing.Off,
            (Standing.Up or Standing.Lost, Seen.Paused, Reason.Passing) => Standing.Away,
            (Standing.Up or Standing.Lost, Seen.Paused, _) => Standing.Halted,
            (Standing.Away, Seen.Paused, Reason.Asked) => Standing.Off,
            (Standing.Away, Seen.Paused, Reason.Late) => Standing.Halted,
            (Standing.InDoubt or Standing.Down, Seen.Paused, _) => Standing.Halted,

            _ => was,
        };
}
