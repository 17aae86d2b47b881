using Jarvis.Server.Cluster;

namespace Jarvis.Server.Monitoring;

/// <summary>What is remembered of one guest between two looks.</summary>
internal sealed class GuestTrack
{
    public const int CrashesOfLoop = 3;
    public static readonly TimeSpan LoopWithin = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan BackAfterTask = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan BackAfterBoot = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan BackByHa = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan AnswerWithin = TimeSpan.FromSeconds(15);

    /// <summary>How long the cluster's list may still show a guest as stopped that runs again.</summary>
    private static readonly TimeSpan MaxListLag = TimeSpan.FromSeconds(30);

    public Standing Standing { get; private set; } = Standing.New;
    public string? Lock { get; set; }
    public int Misses { get; set; }

    /// <summary>When it stopped, stood still or was lost, by the clock that never jumps.</summary>
    public TimeSpan Since { get; private set; }
    public DateTimeOffset SinceThen { get; private set; }

    /// <summary>What held it, in words.</summary>
    public string? Held { get; private set; }
    public GuestEnd? End { get; private set; }

    /// <summary>Why it stands still, in QEMU's word.</summary>
    public string? Halt { get; private set; }
    public bool FromBoot { get; private set; }
    public List<TimeSpan> Crashes { get; } = [];
    private TimeSpan _heldUntil;
    private bool _withNode;
    private bool _asked;
    private bool _wanted;
    private TimeSpan _inDoubtSince;

    /// <summary>It was down when the server stopped, and what happened since is not known yet.</summary>
    public bool IsOld { get; private set; }

    /// <summary>Who lies where a loop has thrown it has not held for a while: it was not started.</summary>
    public bool IsInLoop(TimeSpan at)
    {
        if (Standing is Standing.Down or Standing.InDoubt && Crashes.Count >= CrashesOfLoop)
        {
            return true;
        }

        Crashes.RemoveAll(c => at - c > LoopWithin);
        return Crashes.Count >= CrashesOfLoop;
    }

    /// <summary>Goes on from what an alert says that was active when the server stopped.</summary>
    public void Resume(Standing standing, int crashes, GuestEnd? end, TimeSpan at, DateTimeOffset now)
    {
        (Standing, End, Since, SinceThen) = (standing, end, at, now);
        Crashes.AddRange(Enumerable.Repeat(at, crashes));
        // Somebody may have started it since, and switched it off.
        IsOld = standing is Standing.Down;
    }

    /// <summary>As above, of one that stood still.</summary>
    public void Resume(string? halt, TimeSpan at, DateTimeOffset now)
    {
        Resume(Standing.Halted, 0, null, at, now);
        Halt = halt;
    }

    /// <summary>It is paused, and who wanted that is being found out.</summary>
    public bool IsBeingAsked(TimeSpan at) => !Halts.IsFault(Halt) && at <= _heldUntil;

    /// <param name="guest">As it is now.</param>
    /// <param name="seen">The same in short.</param>
    /// <param name="told">What tasks and windows say.</param>
    /// <param name="at">By the clock that never jumps.</param>
    /// <param name="now">By the clock of people.</param>
    /// <returns>Whether it stopped or stood still just now, and is to be looked into.</returns>
    public bool Move(GuestView guest, Seen seen, (Reason Reason, string? InWords) told, TimeSpan at, DateTimeOffset now)
    {
        if (guest.Halt is { } halt)
        {
            // Nobody wants it to fail, though somebody may have paused it before, or it was never seen to run.
            if (Halts.IsFault(halt) && halt != Halt && Standing is Standing.Off or Standing.New)
            {
                Standing = Standing.Up;
            }

            Halt = halt;
        }

        var (was, reason) = (Standing, Weigh(guest, told, at));
        Standing = Transitions.Of(was, seen, reason);
        if (Standing == was)
        {
            var asks = IsOld && !_asked;
            _asked |= asks;
            return asks;
        }

        IsOld = false;
        _withNode = reason is Reason.WithNode;
        if (was is Standing.Up or Standing.New || Standing is Standing.Up or Standing.Lost)
        {
            (Since, SinceThen) = (at, now);
        }

        switch (Standing)
        {
            case Standing.Up:
                (End, Halt, Held, FromBoot) = (null, null, null, false);
                break;
            case Standing.Away:
                // A node may be back before anybody saw that it was gone.
                FromBoot =
                    was is Standing.Lost
                    || told.InWords?.StartsWith(TaskNames.Of("startall", ""), StringComparison.Ordinal) is true;
                Held = FromBoot ? $"the start of {guest.Node}" : told.InWords ?? "high availability";
                _heldUntil =
                    at
                    + (
                        FromBoot ? BackAfterBoot
                        : told.Reason is Reason.Passing ? BackAfterTask
                        : BackByHa
                    );
                break;
            case Standing.Off:
                // Who wants it off has dealt with its crashes.
                Crashes.Clear();
                break;
            case Standing.Down:
                Crashes.Add(at);
                break;
            case Standing.InDoubt or Standing.Halted:
                (End, _wanted) = (null, false);
                _inDoubtSince = at;
                _heldUntil = at + AnswerWithin;
                return Standing is Standing.InDoubt || !Halts.IsFault(Halt);
        }

        return false;
    }

    /// <summary>Somebody is looking into it, and will answer: until then nothing is said.</summary>
    public void Ask() => _heldUntil = TimeSpan.MaxValue;

    public void Answer(GuestEnd end)
    {
        End = (IsOld, End?.How, end.How) switch
        {
            // Who crashed, and was then shut down from inside, had been started again.
            (true, EndOfGuest.Crashed, EndOfGuest.ShutDownInside) => end with { How = EndOfGuest.Asked },
            (true, _, EndOfGuest.Unknown) => End,
            _ => end,
        };
        IsOld = false;
    }

    public void Answer(bool wanted) => (_wanted, _heldUntil) = (wanted, TimeSpan.MinValue);

    private Reason Weigh(GuestView guest, (Reason Reason, string? InWords) told, TimeSpan at)
    {
        if (Standing is Standing.Off)
        {
            return _withNode ? Reason.WithNode : Reason.None;
        }

        if (told.Reason is Reason.WithNode)
        {
            return Reason.WithNode;
        }

        if (
            told.Reason is Reason.Asked
            || guest.Status is GuestStatus.Suspended
            || guest.Halt is Halts.Asleep
            || guest.HaState is "stopped" or "request_stop" or "disabled"
        )
        {
            return Reason.Asked;
        }

        switch (Standing)
        {
            case Standing.Away when Halts.IsFault(guest.Halt):
                return Reason.Late;
            case Standing.Away when told.Reason is Reason.Passing:
                _heldUntil = _heldUntil > at + BackAfterTask ? _heldUntil : at + BackAfterTask;
                return Reason.Passing;
            case Standing.Away:
                return at > _heldUntil ? Reason.Late : Reason.Passing;
            case Standing.InDoubt when told.Reason is Reason.Passing:
                return Reason.Passing;
            case Standing.InDoubt:
                return End switch
                {
                    // Its node asked for that when it went down.
                    { How: EndOfGuest.Asked } when !FromBoot => Reason.Asked,
                    // Who was on when its node went, and does not start with it, stays off.
                    { StartsWithNode: false } when FromBoot => Reason.Asked,
                    { How: EndOfGuest.ShutDownInside } when Held is null => Reason.Asked,
                    { RunsAgain: true } when at - _inDoubtSince <= MaxListLag => Reason.None,
                    null when at <= _heldUntil => Reason.None,
                    _ => Reason.Crashed,
                };
            case Standing.Down when End is { How: EndOfGuest.Asked } && !FromBoot:
            case Standing.Halted when _wanted && !Halts.IsFault(guest.Halt):
                return Reason.Asked;
            case Standing.Up
                when told.Reason is not Reason.Passing
                    && guest.Status is not GuestStatus.Paused
                    && guest.HaState is { Length: > 0 } and not ("ignored" or "error"):
                // High availability starts it again, here or elsewhere.
                return Reason.Passing;
            default:
                return told.Reason;
        }
    }
}
