using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Clusters.Registry;

/// <summary>The API tokens of added clusters.</summary>
internal sealed class TokenFiles(DataFolder folder) : SecretFiles(folder, "clusters", "token");
