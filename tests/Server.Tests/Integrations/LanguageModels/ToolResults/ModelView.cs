using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Tests.Integrations.LanguageModels;

/// <summary>Takes an answer along the path to a model: formatted, stored, loaded and fitted into the context.</summary>
internal static class ModelView
{
    public static ToolAnswer CreateAnswer(string tool, object? result) =>
        new()
        {
            Tool = tool,
            Status = ToolStatus.Completed,
            Verdict = "ALLOW",
            AuditId = "",
            Result = result is null ? null : JsonSerializer.SerializeToElement(result, JsonSerializerOptions.Web),
        };

    public static ResultText Format(ToolAnswer answer, Turn? turn = null, string? wholeOutput = null) =>
        ToolResultFormatter.Format(
            answer,
            ProductCatalogue.Instance.Find(answer.Tool),
            turn ?? new("chat", "test"),
            wholeOutput
        );

    public static string Send(ResultText text, int contextTokens = 200_000)
    {
        List<ChatMessage> history =
        [
            new(ChatRole.User, "what is wrong?"),
            new(ChatRole.Assistant, [RawArguments.CreateCall("c1", "read", "{}")]),
            new(ChatRole.Tool, [text.ToContent("c1")]),
        ];
        var stored = JsonSerializer.Serialize(history, AIJsonUtilities.DefaultOptions);
        var sent = ContextBudget.Fit(
            JsonSerializer.Deserialize<List<ChatMessage>>(stored, AIJsonUtilities.DefaultOptions)!,
            new("test", contextTokens, 1_024, Price.Free, CallsTools: true),
            contextTokens / 2
        );
        return $"{((FunctionResultContent)sent[^1].Contents[0]).Result}";
    }
}
