using System.Text;
using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Translates a model's call into a call of a catalog tool. This happens before the call is shown or run, so the gate, the
/// audit log, approvals and the chat all see the real tool. The history keeps the call as the model wrote it.
/// </summary>
internal sealed class ToolCallResolver(SafetyKernel kernel, SmallToolProfile smallProfile)
{
    public FunctionCallContent Resolve(FunctionCallContent call) =>
        Resolve(kernel.Invoker.Catalogue, smallProfile.Resolve(call));

    internal static FunctionCallContent Resolve(ToolCatalogue catalog, FunctionCallContent call)
    {
        if (call.Name == ToolDeclarations.CallTool)
        {
            call = Unwrap(catalog, call, "arguments");
        }

        if (RawArguments.GetBytes(call) is not { } arguments)
        {
            return call;
        }

        var unquoted = QuotedIntegers.Unquote(arguments, catalog.Find(call.Name)?.Schema, catalog);
        return unquoted.Length == arguments.Length
            ? call
            : RawArguments.CreateCall(call.CallId, call.Name, Encoding.UTF8.GetString(unquoted.Span));
    }

    /// <summary>Returns the call inside <c>{"tool": …, argumentsName: {…}}</c>, with its argument text unchanged.</summary>
    internal static FunctionCallContent Unwrap(ToolCatalogue catalog, FunctionCallContent call, string argumentsName)
    {
        if (RawArguments.GetBytes(call) is not { } envelope)
        {
            return call;
        }

        using var document = JsonDocument.Parse(envelope);
        string? tool = null;
        string? arguments = null;
        foreach (var property in document.RootElement.EnumerateObject())
        {
            if (property.NameEquals("tool") && tool is null && property.Value.ValueKind == JsonValueKind.String)
            {
                // Not unescaped: tool names need no escapes, and an invalid one must not throw.
                tool = property.Value.GetRawText()[1..^1];
            }
            else if (
                property.NameEquals(argumentsName)
                && arguments is null
                && property.Value.ValueKind == JsonValueKind.Object
            )
            {
                arguments = property.Value.GetRawText();
            }
            else
            {
                return RefuseEnvelope(call, argumentsName);
            }
        }

        if (tool is null)
        {
            return RefuseEnvelope(call, argumentsName);
        }

        if (catalog.Find(tool) is null && !LocalTools.Contains(tool))
        {
            return Refuse(call, $"There is no tool '{PlainText.Shown(tool, 60)}'. Search with {ToolFinder.Name}.");
        }

        try
        {
            return RawArguments.CreateCall(call.CallId, tool, arguments ?? "{}");
        }
        catch (InvalidOperationException)
        {
            return RawArguments.CreateCall(call.CallId, tool, "{}", "An argument name is not valid Unicode.");
        }
    }

    private static FunctionCallContent RefuseEnvelope(FunctionCallContent call, string argumentsName) =>
        Refuse(
            call,
            $"{call.Name} takes only 'tool' (a tool name) and '{argumentsName}' (a JSON object with that "
                + $"tool's arguments), each once."
        );

    private static FunctionCallContent Refuse(FunctionCallContent call, string reason) =>
        RawArguments.CreateCall(call.CallId, call.Name, "{}", reason);
}
