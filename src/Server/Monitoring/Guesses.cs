using System.Threading.Channels;
using Jarvis.Server.Agent;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Monitoring;

/// <summary>Puts a model's guess at the cause beside what code found out, where a model is set up. Nothing waits for it.</summary>
internal sealed partial class Guesses(
    IncidentBook book,
    ShortWords model,
    IOptions<MonitoringOptions> options,
    ILogger<Guesses> log
) : BackgroundService
{
    private const string Order =
        "Something went wrong in a Proxmox VE cluster. From the facts below say in exactly two short plain sentences what the most likely cause is, and how sure you are and why. Name no cause that no fact speaks for; if none does, say that the cause is not known.";

    private readonly Channel<string> _wanted = Channel.CreateBounded<string>(
        new BoundedChannelOptions(16) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true }
    );

    public void Want(string incident)
    {
        if (options.Value.GuessByModel)
        {
            _wanted.Writer.TryWrite(incident);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var id in _wanted.Reader.ReadAllAsync(stoppingToken))
        {
            try
            {
                if (book.Open.FirstOrDefault(i => i.Id == id) is not { Guess: null } incident)
                {
                    continue;
                }

                var facts = string.Join(
                    '\n',
                    incident
                        .Evidence.Select(e =>
                            $"{e.At:u} {e.What}: {e.Seen}{(e.Limit is null ? "" : $" (limit {e.Limit})")}"
                        )
                        .Prepend($"{incident.Name}: {incident.Summary}")
                );
                if (await model.OfAsync(Order, $"incident {id}", facts, stoppingToken) is not { } guess)
                {
                    continue;
                }

                await book.ChangeAsync(
                    id,
                    "incident.changed",
                    $"{incident.Name}: a model's guess at the cause.",
                    i => i with { Guess = guess.Text },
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "No model's guess at a cause stands on an incident: {Why}")]
    private partial void LogFailed(string why);
}
