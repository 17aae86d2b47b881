using Jarvis.Server.Cluster;
using Jarvis.Server.Monitoring;
using Jarvis.Server.Tests.Cluster;

namespace Jarvis.Server.Tests.Monitoring;

/// <summary>The transitions of a guest as people read them, each reached by what leads to it in a cluster.</summary>
public sealed class TransitionTests
{
    /// <summary>How it stood, what is seen, and why: how it stands then. What is not here changes nothing.</summary>
    private const string Table = """
        New      Stopped  any       Off
        New      Paused   any       Off
        New      Running  any       Up
        Up       Stopped  None      InDoubt
        Up       Stopped  Asked     Off
        Up       Stopped  WithNode  Off
        Up       Stopped  Passing   Away
        Up       Paused   None      Halted
        Up       Paused   Asked     Off
        Up       Paused   WithNode  Off
        Up       Paused   Passing   Away
        Up       Dark     any       Lost
        Off      Running  any       Up
        Away     Running  any       Up
        Away     Stopped  Asked     Off
        Away     Stopped  WithNode  Off
        Away     Stopped  Late      InDoubt
        Away     Paused   Asked     Off
        Away     Paused   WithNode  Off
        Away     Paused   Late      Halted
        Away     Dark     any       Lost
        InDoubt  Running  any       Up
        InDoubt  Stopped  Asked     Off
        InDoubt  Stopped  WithNode  Off
        InDoubt  Stopped  Passing   Away
        InDoubt  Stopped  Crashed   Down
        InDoubt  Paused   any       Halted
        InDoubt  Dark     any       Lost
        Down     Running  any       Up
        Down     Stopped  Asked     Off
        Down     Stopped  WithNode  Off
        Down     Paused   any       Halted
        Down     Dark     any       Lost
        Halted   Running  any       Up
        Halted   Stopped  None      InDoubt
        Halted   Stopped  Asked     Off
        Halted   Stopped  WithNode  Off
        Halted   Stopped  Passing   Away
        Halted   Paused   Asked     Off
        Halted   Paused   WithNode  Off
        Halted   Dark     any       Lost
        Lost     Running  any       Up
        Lost     Stopped  None      Away
        Lost     Stopped  Asked     Off
        Lost     Stopped  WithNode  Off
        Lost     Stopped  Passing   Away
        Lost     Paused   None      Halted
        Lost     Paused   Asked     Off
        Lost     Paused   WithNode  Off
        Lost     Paused   Passing   Away
        """;

    /// <summary>What a look can tell of a guest that stands so; the rest is found out by time or by asking.</summary>
    private static readonly Reason[] Told = [Reason.None, Reason.Asked, Reason.WithNode, Reason.Passing];
    private static readonly GuestView Guest = Views.Guest(101);
    private TimeSpan _at;

    [Fact]
    public void A_guest_goes_from_state_to_state_as_the_table_says_and_not_otherwise()
    {
        var rows = Table
            .Split('\n')
            .Select(l => l.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .ToDictionary(r => (r[0], r[1], r[2]), r => r[3]);
        List<string> wrong = [];
        foreach (var was in Enum.GetValues<Standing>())
        {
            foreach (var seen in Enum.GetValues<Seen>())
            {
                Reason[] found = was switch
                {
                    Standing.Away => [Reason.Late],
                    Standing.InDoubt => [Reason.Crashed],
                    _ => [],
                };
                foreach (var why in Told.Concat(found))
                {
                    var expected = rows.GetValueOrDefault(($"{was}", $"{seen}", $"{why}"))
                        ?? rows.GetValueOrDefault(($"{was}", $"{seen}", "any"))
                        ?? $"{was}";
                    var track = That(was);
                    if (why is Reason.Late)
                    {
                        _at += TimeSpan.FromHours(1);
                    }

                    if (why is Reason.Crashed)
                    {
                        track.Answer(new GuestEnd(EndOfGuest.Crashed, "segfault", true));
                    }

                    Move(track, seen, why is Reason.Late or Reason.Crashed ? Reason.None : why);
                    if ($"{track.Standing}" != expected)
                    {
                        wrong.Add($"{was} {seen} {why}: {track.Standing}, not {expected}");
                    }
                }
            }
        }

        Assert.Empty(wrong);
    }

    [Fact]
    public void What_was_stopped_with_its_node_comes_back_with_it()
    {
        var track = That(Standing.Up);
        Move(track, Seen.Stopped, Reason.WithNode);
        Move(track, Seen.Dark, Reason.None);
        Assert.Equal(Standing.Lost, track.Standing);
        Move(track, Seen.Stopped, Reason.None);
        Assert.Equal(Standing.Away, track.Standing);
    }

    /// <summary>A guest that came to stand so by what happens in a cluster.</summary>
    private GuestTrack That(Standing standing)
    {
        var track = new GuestTrack();
        if (standing is Standing.New)
        {
            return track;
        }

        Move(track, Seen.Running, Reason.None);
        switch (standing)
        {
            case Standing.Off:
                Move(track, Seen.Stopped, Reason.Asked);
                break;
            case Standing.Away:
                Move(track, Seen.Stopped, Reason.Passing);
                break;
            case Standing.Lost:
                Move(track, Seen.Dark, Reason.None);
                break;
            case Standing.Halted:
                Move(track, Seen.Paused, Reason.None);
                break;
            case Standing.InDoubt or Standing.Down:
                Move(track, Seen.Stopped, Reason.None);
                break;
        }

        if (standing is Standing.Down)
        {
            track.Answer(new GuestEnd(EndOfGuest.Crashed, "segfault", true));
            Move(track, Seen.Stopped, Reason.None);
        }

        Assert.Equal(standing, track.Standing);
        return track;
    }

    private void Move(GuestTrack track, Seen seen, Reason told) =>
        track.Move(Guest, seen, (told, "a task"), _at += TimeSpan.FromSeconds(1), Readings.Start + _at);
}
