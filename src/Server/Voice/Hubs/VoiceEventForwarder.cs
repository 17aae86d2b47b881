using Microsoft.AspNetCore.SignalR;

namespace Jarvis.Server.Voice;

/// <summary>Forwards the events of a voice session to its client.</summary>
internal sealed partial class VoiceEventForwarder(
    IHubContext<VoiceHub, IVoiceHubClient> hub,
    ILogger<VoiceEventForwarder> log
)
{
    public async Task ForwardAsync(HubCallerContext context, VoiceSession session)
    {
        var client = hub.Clients.Client(context.ConnectionId);
        try
        {
            await foreach (var voiceEvent in session.ReadEventsAsync())
            {
                await (
                    voiceEvent switch
                    {
                        VoiceEvent.State(var state) => client.State(state),
                        VoiceEvent.Partial(var text) => client.Partial(text),
                        VoiceEvent.Transcript(var transcript) => client.Transcript(
                            transcript.Text,
                            transcript.Confidence,
                            transcript.Engine
                        ),
                        VoiceEvent.Answering(var id, var runId) => client.Answering(id, runId),
                        VoiceEvent.Speech(var run, var sentence, var packet, var bytes) => client.Speech(
                            run,
                            sentence,
                            packet,
                            bytes
                        ),
                        VoiceEvent.SpeechEnd(var run) => client.SpeechEnd(run),
                        VoiceEvent.Failed(var code, var message) => client.Failed(code, message, context.ConnectionId),
                        _ => throw new InvalidOperationException("Unhandled voice event type."),
                    }
                );
            }
        }
        catch (Exception failure)
        {
            LogFailed(failure);
            context.Abort();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Cannot send to a voice client. Its connection was closed.")]
    private partial void LogFailed(Exception failure);
}
