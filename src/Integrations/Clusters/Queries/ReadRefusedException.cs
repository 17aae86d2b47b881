using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>Ends a query of a <see cref="ClusterReader"/>, which returns the error.</summary>
internal sealed class ReadRefusedException(ApiError error) : Exception(error.Detail)
{
    public ApiError Error => error;
}
