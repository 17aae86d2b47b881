using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Jarvis.Server.Agent;

namespace Jarvis.Server.Voice;

internal sealed partial class VoiceSession
{
    /// <summary>Nobody listens to more.</summary>
    private const int MostWords = 80;
    private static readonly TimeSpan StaysAwake = TimeSpan.FromSeconds(10);
    private ChatRun? _run;
    private volatile CancellationTokenSource _speech = new();
    private volatile string? _speaking;

    /// <summary>The last capture that was taken back, perhaps while it was still being understood.</summary>
    private volatile int _cancelled;

    /// <summary>When something is meant for the assistant without saying so: not before its own speech is over.</summary>
    private (DateTimeOffset From, DateTimeOffset To) _awake;

    private async Task TurnAsync(Task before, Capture capture, bool spoke, int number, CancellationToken speech)
    {
        await before;
        try
        {
            if (spoke)
            {
                await UnderstandAsync(capture, number, speech);
            }
            else if (_mode is VoiceMode.Push)
            {
                await TellAsync(
                    new VoiceNews.Failed("NOTHING_HEARD", "Nothing was said. Is the right microphone chosen?")
                );
            }
        }
        catch (OperationCanceledException)
        {
            // It was interrupted, or the device is gone; the answer goes on in text.
        }
        catch (Exception e)
            when (e is MissingException or HttpRequestException or InvalidDataException or InvalidOperationException)
        {
            await TellAsync(new VoiceNews.Failed("VOICE_FAILED", e.Message));
        }
        finally
        {
            capture.Dispose();
            if (number == _captures)
            {
                await TellAsync(new VoiceNews.State(_open ? VoiceState.Listening : VoiceState.Idle));
            }
        }
    }

    private async Task UnderstandAsync(Capture capture, int number, CancellationToken speech)
    {
        var meant = _mode is VoiceMode.Push || capture.Began >= _awake.From && capture.Began < _awake.To;
        await TellAsync(new VoiceNews.State(VoiceState.Transcribing));
        var named = capture.Guess.StartsWith(Phrases.Wake, StringComparison.Ordinal);
        if (!meant && !named)
        {
            meant = await _desk.IsCalledAsync(capture, _gone.Token);
        }

        var heard = await capture.EndAsync(meant || named, _gone.Token);
        var text = Call.Replace(heard.Text, "");
        if (number <= _cancelled || !meant && text.Length == heard.Text.Length)
        {
            return;
        }

        if (heard.Confidence < Capture.Sure)
        {
            await TellAsync(
                new VoiceNews.Failed("NOT_UNDERSTOOD", "That was not understood. Say it in other words, or type it.")
            );
            return;
        }

        await TellAsync(new VoiceNews.Transcript(heard with { Text = text }));
        if (text.Length == 0)
        {
            StayAwake(TimeSpan.Zero);
        }
        else
        {
            await AnswerAsync(text, number, speech);
        }
    }

    private async Task AnswerAsync(string text, int number, CancellationToken speech)
    {
        var interrupted = _run is { IsOver: false } running && running.Cancel();
        if (_run is not null)
        {
            await _run.Done.WaitAsync(_gone.Token);
        }

        if (number <= _cancelled || Silence.IsMatch(text) && (interrupted || !Refusal.IsMatch(text)))
        {
            return;
        }

        if (await _desk.Challenges.AnswerAsync(_person.By, text, _gone.Token) is { } decided)
        {
            await SpeakAsync(Guid.NewGuid().ToString("N"), new[] { decided }.ToAsyncEnumerable(), speech);
            return;
        }

        await TellAsync(new VoiceNews.State(VoiceState.Thinking));
        var (run, refused) = await _desk.AskAsync(_person, text, _gone.Token);
        _run = run;
        if (number <= _cancelled)
        {
            run?.Cancel();
        }

        if (run is null)
        {
            await TellAsync(new VoiceNews.Failed(refused!.Code, refused.Message));
            return;
        }

        await TellAsync(new VoiceNews.Answering(run.Session, run.Id));
        await SpeakAsync(run.Id, SentencesAsync(run, speech), speech);
    }

    /// <summary>Gives how long it speaks.</summary>
    private async Task<TimeSpan> SpeakAsync(
        string run,
        IAsyncEnumerable<string> sentences,
        CancellationToken cancellationToken
    )
    {
        // A question that was interrupted is not asked by what is said later.
        if (_awake.From == DateTimeOffset.MaxValue)
        {
            _awake = default;
        }

        _speaking = run;
        var speaking = new Speaking(_desk.NewMouth(_wishes), _format, run, async news =>
        {
            if (news is VoiceNews.Speech { Sentence: 0, Packet: 0 })
            {
                await TellAsync(new VoiceNews.State(VoiceState.Speaking));
            }

            await TellAsync(news);
        });
        await speaking.SayAsync(sentences, cancellationToken);
        if (_awake.From == DateTimeOffset.MaxValue)
        {
            StayAwake(speaking.Said);
        }

        return speaking.Said;
    }

    /// <summary>What of an answer is said aloud.</summary>
    private async IAsyncEnumerable<string> SentencesAsync(
        ChatRun run,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var (sentences, words, waiting) = (new Sentences(soon: true), 0, new List<TurnEvent.ApprovalNeeded>());
        await foreach (var told in run.ReadAsync(0, cancellationToken))
        {
            if (told.Happened is TurnEvent.ApprovalNeeded needed)
            {
                waiting.Add(needed);
            }

            if (told.Happened is TurnEvent.Proposed)
            {
                Await();
            }

            foreach (var sentence in sentences.Add(told.Happened))
            {
                if (sentence is Sentences.Unproven)
                {
                    yield return sentence;
                }

                if (sentence is Sentences.Unproven || words > MostWords)
                {
                    continue;
                }

                words += sentence.Count(c => c == ' ') + 1;
                yield return words > MostWords ? "The rest is on the screen." : sentence;
            }
        }

        if (waiting is [var one] && _person.HasScreen && _desk.Challenges.Begin(_person.By, one.ApprovalId) is not null)
        {
            Await();
            yield return $"{one.Summary.TrimEnd('.')}. To approve it, say the two words on your screen.";
        }
        else if (waiting.Count > 0)
        {
            yield return "Please approve it on the screen.";
        }

        // The answer asks something; when it has been said is not known yet.
        void Await() => _awake = (DateTimeOffset.MaxValue, DateTimeOffset.MaxValue);
    }

    private void StayAwake(TimeSpan after) =>
        _awake = (_desk.Time.GetUtcNow() + after, _desk.Time.GetUtcNow() + after + StaysAwake);

    [GeneratedRegex(@"^\W*hey,? jarvis\W*", RegexOptions.IgnoreCase)]
    private static partial Regex Call { get; }

    [GeneratedRegex(@"^\W*(stop|be quiet|cancel|never mind)\W*$", RegexOptions.IgnoreCase)]
    internal static partial Regex Silence { get; }

    /// <summary>Says no where something was offered.</summary>
    [GeneratedRegex(@"cancel|never mind", RegexOptions.IgnoreCase)]
    private static partial Regex Refusal { get; }
}
