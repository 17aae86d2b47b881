namespace Jarvis.Platform.Core;

/// <summary>Registers the request validation and the API descriptions of one of the server's assemblies.</summary>
internal interface IGeneratedCodeSetup
{
    void AddTo(IServiceCollection services);
}
