using System.Threading.Channels;
using Jarvis.Server.Assistant.Prompting;
using Jarvis.Server.Events;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Monitoring.Incidents;

/// <summary>
/// Adds a language model's root-cause hypothesis to an incident, if a model is configured. Remediation does not wait
/// for it.
/// </summary>
internal sealed partial class RootCauseWorker(
    IncidentStore incidents,
    LlmSummarizer summarizer,
    IOptions<MonitoringOptions> options,
    ILogger<RootCauseWorker> log
) : BackgroundService
{
    private const string Prompt =
        "A problem occurred in a Proxmox VE cluster. Based on the facts below, state in exactly two "
        + "short, plain sentences the most likely cause, and how confident you are and why. "
        + "Name only a cause that the facts support. If they support none, say that the cause is unknown.";

    private readonly Channel<string> _queue = Channel.CreateBounded<string>(
        new BoundedChannelOptions(16) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true }
    );

    public void Enqueue(string incidentId)
    {
        if (options.Value.GuessByModel)
        {
            _queue.Writer.TryWrite(incidentId);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var id in _queue.Reader.ReadAllAsync(stoppingToken))
        {
            try
            {
                if (incidents.Open.FirstOrDefault(i => i.Id == id) is not { Guess: null } incident)
                {
                    continue;
                }

                var facts = string.Join(
                    '\n',
                    incident
                        .Evidence.Select(e => $"{e.At:u} {EvidenceText.Format(e.What, e.Seen, e.Limit)}")
                        .Prepend($"{incident.Name}: {incident.Summary}")
                );
                if (
                    await summarizer.SummarizeAsync(Prompt, $"incident {id}", facts, stoppingToken)
                    is not { } hypothesis
                )
                {
                    continue;
                }

                await incidents.ChangeAsync(
                    id,
                    "incident.changed",
                    $"{incident.Name}: a model suggested a possible cause.",
                    i => i with { Guess = hypothesis.Text },
                    null,
                    stoppingToken
                );
            }
            catch (Exception e) when (!stoppingToken.IsCancellationRequested)
            {
                LogFailed(e.Message);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not add a root-cause hypothesis to an incident: {Reason}"
    )]
    private partial void LogFailed(string reason);
}
