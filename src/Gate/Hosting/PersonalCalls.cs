using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>The requests and results of reminders, standing requests and memories quote what only their owner may see.</summary>
internal static class PersonalCalls
{
    public static bool IsVisible(string tool, string? requester, string? reader, Role role) =>
        !ToolFacts.Get(tool).Has(ToolTraits.Personal) || requester is null || requester == reader || role is Role.Admin;
}
