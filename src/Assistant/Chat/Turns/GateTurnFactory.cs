using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Creates the safety gate's context for a chat message, which records what the user requested.</summary>
internal sealed class GateTurnFactory(LiveClusters clusters, HomeDeviceDirectory homeDevices)
{
    /// <summary>The source of untrusted text that an earlier turn has read.</summary>
    public const string EarlierTurnsSource = "the conversation so far";

    public Turn Create(
        ChatTurnRequest request,
        string id,
        ParsedMessage message,
        ConversationHistory stored,
        AnswerBuilder answerBuilder
    )
    {
        var intent = message.Intent;
        var turn = new Turn(request.Channel, id)
        {
            ConfirmsUnrequestedCalls = true,
            Progress = answerBuilder.ReportProgress,
            AnswerAtOnce = true,
            Said = GetUserText(request.Message, intent),
        };
        if (stored.Tainted)
        {
            turn.Mark(EarlierTurnsSource);
        }

        if (intent is Intent.ToolCalls { Action: not null, IsExact: true } action)
        {
            MarkRequestedTargets(turn, action);
        }

        return turn;
    }

    // Confirming a proposal counts as having typed its text.
    private static string GetUserText(string message, Intent intent) =>
        intent is Intent.ToolCalls { Action: not null, IsExact: true } action
            ? string.Join(
                '\n',
                [message, .. action.Requests.Select(w => w.Arguments["text"]?.ToString()).OfType<string>()]
            )
            : message;

    /// <summary>
    /// Records the targets that the user named in this message. They come from the intent parser, so untrusted text
    /// cannot influence them. A model may word the call differently, so the targets count apart from the exact call.
    /// </summary>
    private void MarkRequestedTargets(Turn turn, Intent.ToolCalls action)
    {
        foreach (var call in action.Requests)
        {
            turn.AskExactly(call.Tool, call.Arguments.ToJsonString());
            var views = clusters
                .All.Select(c => c.Current.View)
                .Where(v => call.Arguments["cluster"] is not { } key || v.Key == key.ToString())
                .ToList();
            foreach (var (name, value) in call.Arguments)
            {
                if (value is null)
                {
                    continue;
                }

                if (name is "door" or "thermostat" or "entity" && homeDevices.Find(value.ToString()) is [var device])
                {
                    turn.Ask(call.Tool, device);
                }

                foreach (var view in views)
                {
                    if (
                        name is "guest"
                        && view.Guests.FirstOrDefault(g =>
                            !g.Missing
                            && (
                                g.Name == value.ToString()
                                || value.GetValueKind() is JsonValueKind.Number && g.Vmid == value.GetValue<int>()
                            )
                        )
                            is { } guest
                    )
                    {
                        turn.Ask(
                            call.Tool,
                            new(view.Key, Kind.Guest, guest.Vmid.ToString(CultureInfo.InvariantCulture))
                        );
                    }

                    if (name is "node" or "target_node" && view.Nodes.Any(n => n.Name == value.ToString()))
                    {
                        turn.Ask(call.Tool, new(view.Key, Kind.Node, value.ToString()));
                    }
                }
            }

            if (call.Tool is "bulk_guests" or "remember" or "forget" or "set_reminder")
            {
                turn.Ask(call.Tool, null);
            }
        }
    }
}
