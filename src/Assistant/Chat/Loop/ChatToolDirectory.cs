using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>Lets an investigation find and call tools as the chat does.</summary>
internal sealed class ChatToolDirectory(ToolCatalogue catalog, CapabilityIndex index, CapabilityFilter capabilities)
    : IChatToolDirectory
{
    public bool IsOffered(Tool tool) => ToolDeclarations.IsOffered(tool);

    public IReadOnlyList<AITool> Declare(Func<Tool, bool> filter) =>
        ToolDeclarations.Create(catalog, MissingIntegrations.Read(capabilities), filter, [ManualFinder.Signature]);

    public FunctionCallContent Resolve(FunctionCallContent call) => ToolCallResolver.Resolve(catalog, call);

    public string? Search(FunctionCallContent call, Caller caller, Func<Tool, bool> filter)
    {
        if (call.Name is not (ToolFinder.Name or ManualFinder.Name) || RawArguments.GetBytes(call) is not { } arguments)
        {
            return null;
        }

        if (LocalTools.ReadQuery(arguments) is not { } query)
        {
            return LocalTools.QueryError;
        }

        return call.Name is ManualFinder.Name
            ? ManualFinder.Find(index, query, capabilities.Create(caller))
            : new ToolFinder(index, catalog, MissingIntegrations.Read(capabilities), []).Find(query, filter);
    }
}
