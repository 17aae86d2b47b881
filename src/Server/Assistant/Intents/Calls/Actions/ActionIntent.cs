using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls.Actions;

/// <summary>Creates the intent for an action that needs one tool call.</summary>
internal static class ActionIntent
{
    public static Intent.ToolCalls Create(
        string tool,
        JsonObject arguments,
        Mention subject,
        ActionKind actionKind,
        bool isExact
    ) =>
        new([new(tool, arguments)], isExact && subject.Exact)
        {
            Target = subject,
            Action = actionKind,
            Preamble = TargetArguments.DescribeGuess([subject]),
        };
}
