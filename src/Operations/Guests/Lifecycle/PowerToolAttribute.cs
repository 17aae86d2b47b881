using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Declares a tool that changes the power state of one guest, with the settings that all of them share.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class PowerToolAttribute : ToolAttribute
{
    private const int Hour = 3600;

    public PowerToolAttribute(Tier tier)
        : base(tier)
    {
        Scope = ScopeAccess.AnyScope;
        TimeoutSeconds = Hour;
    }
}
