using Jarvis.Platform.Core;

namespace Jarvis.Shared;

/// <summary>
/// Compiled into every project of the server. Source generators replace these calls, and each sees only the endpoints
/// and XML comments of the project that it runs in.
/// </summary>
internal sealed class GeneratedCodeSetup : IGeneratedCodeSetup
{
    public void AddTo(IServiceCollection services)
    {
        services.AddValidation();
        services.AddOpenApi();
    }
}
