using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Jarvis.Server.Agent;
using Jarvis.Server.Notifications;

namespace Jarvis.Server.Voice;

/// <summary>What a device says without having been spoken to: alerts, how calls ended that went on, and texts that somebody wants to hear.</summary>
internal sealed partial class VoiceSession
{
    private const int MostAlerts = 50;
    private const int MostOutcomes = 5;

    /// <summary>What goes wrong together is told together.</summary>
    private static readonly TimeSpan Gathers = TimeSpan.FromMilliseconds(500);
    private readonly Channel<Notice> _alerts = Channel.CreateBounded<Notice>(
        new BoundedChannelOptions(MostAlerts) { FullMode = BoundedChannelFullMode.DropOldest }
    );
    private readonly Channel<string> _outcomes = Channel.CreateBounded<string>(
        new BoundedChannelOptions(MostOutcomes) { FullMode = BoundedChannelFullMode.DropOldest }
    );
    private volatile VoiceWishes _wishes = new(AudioFormat.Opus);

    public bool Wish(VoiceWishes wishes)
    {
        var possible = wishes.Format is not AudioFormat.Opus || Opus.Installed;
        // At once: an alert that comes before the wish has its turn is wanted, too.
        if (possible)
        {
            _wishes = wishes;
        }

        return _inputs.Writer.TryWrite(() =>
        {
            _format = possible
                ? wishes.Format
                : throw new MissingException("libopus0 is not installed: apt-get install libopus0, or ask for pcm16.");
            return Task.CompletedTask;
        });
    }

    /// <summary>Reads a text aloud, and interrupts what is being spoken.</summary>
    public bool Read(string text) =>
        _inputs.Writer.TryWrite(() => ReadAsync(_ => Sentences.Of(text).ToAsyncEnumerable()));

    /// <summary>Reads an answer aloud while it is being given.</summary>
    public bool ReadAnswer(string id) =>
        _inputs.Writer.TryWrite(() =>
            ReadAsync(stop =>
                _desk.Answer(_person, id) is { } run
                    ? AllOfAsync(run, stop)
                    : throw new InvalidDataException(
                        "This answer is no longer being given. Press the button beside it to hear it."
                    )
            )
        );

    /// <summary>Ends what is being spoken.</summary>
    public bool Hush() =>
        _inputs.Writer.TryWrite(() =>
        {
            Quiet();
            return Task.CompletedTask;
        });

    private Task ReadAsync(Func<CancellationToken, IAsyncEnumerable<string>> sentences)
    {
        Quiet();
        Say(stop => SpeakAsync(Guid.NewGuid().ToString("N"), sentences(stop), stop));
        return Task.CompletedTask;
    }

    private static async IAsyncEnumerable<string> AllOfAsync(
        ChatRun run,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var sentences = new Sentences(soon: true);
        await foreach (var told in run.ReadAsync(0, cancellationToken))
        {
            foreach (var one in sentences.Add(told.Happened))
            {
                yield return one;
            }
        }
    }

    private void Keep(Notice notice)
    {
        if (_wishes.Alerts && _alerts.Writer.TryWrite(notice))
        {
            _inputs.Writer.TryWrite(() => Task.CompletedTask);
        }
    }

    private void Keep(string conversation, string outcome)
    {
        if (_run?.Session == conversation && _outcomes.Writer.TryWrite(outcome))
        {
            _inputs.Writer.TryWrite(() => Task.CompletedTask);
        }
    }

    /// <summary>Says what waits, unless somebody speaks or is answered; after each thing that a device sends, and after each turn, it is looked at.</summary>
    private void TellWaiting()
    {
        if (_alerts.Reader.Count + _outcomes.Reader.Count == 0 || _capture is not null || !_turn.IsCompleted)
        {
            return;
        }

        Say(async stop =>
        {
            // Not while an open microphone takes what it hears for an answer: that would be these words.
            var awake =
                _mode is VoiceMode.Wake && _awake.To < DateTimeOffset.MaxValue
                    ? _awake.To - _desk.Time.GetUtcNow()
                    : TimeSpan.Zero;
            await Task.Delay(awake > Gathers ? awake : Gathers, _desk.Time, stop);
            List<Notice> all = [];
            while (_alerts.Reader.TryRead(out var one))
            {
                all.Add(one);
            }

            List<string> sentences = [.. SpokenAlerts.Of(all)];
            while (_outcomes.Reader.TryRead(out var outcome))
            {
                sentences.AddRange(Sentences.Of(outcome));
            }

            var said = await SpeakAsync(Guid.NewGuid().ToString("N"), sentences.ToAsyncEnumerable(), stop);
            // What comes while people listen waits for the end, and is told together.
            await Task.Delay(said, _desk.Time, stop);
        });
    }

    private void Say(Func<CancellationToken, Task> say)
    {
        var (before, number) = (_turn, _captures);
        Begin(async speech =>
        {
            await before;
            try
            {
                await say(speech);
            }
            catch (OperationCanceledException)
            {
                // Somebody speaks.
            }
            catch (Exception e)
                when (e is MissingException or HttpRequestException or InvalidDataException or InvalidOperationException
                )
            {
                await TellAsync(new VoiceNews.Failed("VOICE_FAILED", e.Message));
            }

            if (number == _captures)
            {
                await TellAsync(new VoiceNews.State(_open ? VoiceState.Listening : VoiceState.Idle));
            }
        });
    }

    /// <summary>Does something beside what the device sends. When it is over, what has waited for that is looked at.</summary>
    private void Begin(Func<CancellationToken, Task> turn)
    {
        var speech = _speech.Token;
        _turn = Task.Run(() => turn(speech));
        _ = _turn.ContinueWith(_ => _inputs.Writer.TryWrite(() => Task.CompletedTask), TaskScheduler.Default);
    }
}
