using System.Threading.Channels;
using Jarvis.Server.Agent.Providers;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent;

/// <summary>Keeps long conversations short enough to be sent: after an answer, when nobody waits for it, and before one only if it would not fit.</summary>
internal sealed partial class Summariser(
    Conversations conversations,
    SystemPrompt prompt,
    ToolDeclarations declarations,
    ILogger<Summariser> log
) : BackgroundService
{
    private const double Filling = 0.7;
    private const int MostWaiting = 100;

    /// <summary>What finds no room is told of again after the next answer.</summary>
    private readonly Channel<Answered> _answered = Channel.CreateBounded<Answered>(
        new BoundedChannelOptions(MostWaiting) { FullMode = BoundedChannelFullMode.DropWrite, SingleReader = true }
    );

    private sealed record Answered(string Person, string Id, ModelCard Card, Speaker? By, string? Memory);

    /// <summary>The summary to send with this history.</summary>
    public Task<Summary?> BeforeAsync(
        Spoken spoken,
        Speaker? by,
        string? memory,
        Kept kept,
        IReadOnlyList<ChatMessage> history,
        string id,
        CancellationToken cancellationToken
    ) =>
        CardOf(spoken) is { } card
            ? OfAsync(new("", id, card, by, memory), kept, history, isAsked: true, cancellationToken)
            : Task.FromResult(kept.Summary is { } text ? new Summary(0, text) : null);

    /// <summary>A model answered, or one might the next question.</summary>
    public void After(
        Spoken spoken,
        Speaker? by,
        string? memory,
        IReadOnlyList<ChatMessage> history,
        string person,
        string id
    )
    {
        // Most conversations are short, and need not be read once more to know it.
        if (CardOf(spoken) is { } card && history.Sum(ContextBudget.TokensOf) > ContextBudget.LeastFor(card) * Filling)
        {
            _answered.Writer.TryWrite(new(person, id, card, by, memory));
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var one in _answered.Reader.ReadAllAsync(stoppingToken))
        {
            try
            {
                if (await conversations.KeptAsync(one.Person, one.Id, stoppingToken) is { } kept)
                {
                    await OfAsync(one, kept, kept.History, isAsked: false, stoppingToken);
                }
            }
            // One that fails is summarised before its next answer, if it must be.
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(e.Message);
            }
        }
    }

    private async Task<Summary?> OfAsync(
        Answered one,
        Kept kept,
        IReadOnlyList<ChatMessage> history,
        bool isAsked,
        CancellationToken cancellationToken
    )
    {
        var before = kept.Summary is { } text ? new Summary(0, text) : null;
        var budget = ContextBudget.For(one.Card, prompt.Of(one.Memory, before?.Text), declarations.For(one.Card));
        var summary = await Summaries.OfAsync(
            one.By,
            before,
            ContextBudget.Shrunk(history, one.Card, budget),
            budget,
            isAsked ? 1 : Filling,
            cancellationToken
        );
        if (summary is null || summary.Messages == 0)
        {
            return summary;
        }

        // Up to the last line of which all is in it.
        var (line, count) = (0, 0);
        foreach (var said in kept.Lines)
        {
            if ((count += said.Messages.Count) > summary.Messages)
            {
                break;
            }

            line = said.Number;
        }

        // The last question can still be taken back, and must not live on in other words.
        if (!isAsked && line >= kept.Lines.LastOrDefault(l => l.Role is "user")?.Number)
        {
            return summary;
        }

        if (line > 0)
        {
            await conversations.SummariseAsync(one.Id, line, summary.Text, cancellationToken);
        }

        return summary;
    }

    private static ModelCard? CardOf(Spoken spoken) =>
        spoken.Speakers.Select(s => s.Card).FirstOrDefault(c => c is not null);

    [LoggerMessage(Level = LogLevel.Warning, Message = "A long conversation is not summarised: {Why}")]
    private partial void LogFailed(string why);
}
