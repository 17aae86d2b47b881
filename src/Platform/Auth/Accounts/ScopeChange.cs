using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>A new scope for an account. A null <c>Value</c> grants unrestricted access.</summary>
public sealed record ScopeChange(AccessScope? Value);
